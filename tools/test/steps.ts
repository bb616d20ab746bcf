/** Runs and times the shell commands (steps) of a test suite. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { reportPath } from './times.ts';

export interface Step {
  readonly name: string;
  readonly command: string;
  /** Runs before the suite's first step, so that a missing program is reported at once. */
  readonly prepare?: () => void;
}

/**
 * Parts that run in parallel. A part is one step, or several that follow each other. The first part's output is
 * streamed; that of the others is printed when all have ended.
 */
export type Stage = readonly (Step | readonly Step[])[];

interface StepResult {
  readonly name: string;
  readonly ok: boolean;
  readonly ms: number;
  readonly output: string;
}

/** Clears the hosting settings, so that the environment cannot change what is tested. */
const NO_SETTINGS = { BASE: '', SITE: '', LEGAL_NOTICE_URL: '', PRIVACY_URL: '' };

/** The tests start many Node processes, which would each strip and compile the same TypeScript files. */
const COMPILE_CACHE = resolve('build/compile-cache');

const heading = (name: string) => `\n── ${name} ──`;

async function runStep({ name, command }: Step, streamsOutput: boolean): Promise<StepResult> {
  if (streamsOutput) console.log(heading(name));
  const started = performance.now();
  const child = spawn(command, {
    stdio: streamsOutput ? 'inherit' : ['ignore', 'pipe', 'pipe'],
    shell: true,
    env: {
      ...process.env,
      ...NO_SETTINGS,
      NODE_COMPILE_CACHE: COMPILE_CACHE,
      TIMES_REPORT: reportPath(name),
    },
  });
  const chunks: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (chunk: Buffer) => chunks.push(chunk));
  const [code] = await once(child, 'close');
  return { name, ok: code === 0, ms: performance.now() - started, output: Buffer.concat(chunks).toString() };
}

/** Runs the stages in order and returns each step's result. Once a step has failed, no further one begins. */
export async function runStages(stages: readonly Stage[]): Promise<StepResult[]> {
  for (const step of stages.flat(2)) step.prepare?.();
  const results: StepResult[] = [];

  async function runPart(part: Stage[number], index: number): Promise<StepResult[]> {
    const own: StepResult[] = [];
    for (const step of [part].flat()) {
      if (results.some(({ ok }) => !ok)) break;
      const result = await runStep(step, index === 0);
      own.push(result);
      results.push(result);
    }
    return own;
  }

  for (const stage of stages) {
    const ended = await Promise.all(stage.map(runPart));
    for (const { name, ok, output } of ended.slice(1).flat())
      console.log(`${heading(name)}\n${ok ? output.split('\n').slice(-10).join('\n') : output}`);
  }
  return results;
}
