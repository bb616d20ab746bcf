/** Runs and times the shell commands (steps) of a test suite. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { reportPath } from './times.ts';

export interface Step {
  readonly name: string;
  readonly command: string;
  /** Runs before the suite's first step, so that a missing program is reported at once. */
  readonly prepare?: () => void;
}

/**
 * Steps that run in parallel. The first one's output is streamed; that of the others is printed when all have ended.
 */
export type Stage = readonly Step[];

interface StepResult {
  readonly name: string;
  readonly ok: boolean;
  readonly ms: number;
  readonly output: string;
}

/** Clears the hosting settings in the environment, so that they cannot change what is tested. */
const NO_SETTINGS = { BASE: '', SITE: '', LEGAL_NOTICE_URL: '', PRIVACY_URL: '' };

const heading = (name: string) => `\n── ${name} ──`;

async function runStep({ name, command }: Step, streamsOutput: boolean): Promise<StepResult> {
  if (streamsOutput) console.log(heading(name));
  const started = performance.now();
  const child = spawn(command, {
    stdio: streamsOutput ? 'inherit' : ['ignore', 'pipe', 'pipe'],
    shell: true,
    env: { ...process.env, ...NO_SETTINGS, TIMES_REPORT: reportPath(name) },
  });
  const chunks: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (chunk: Buffer) => chunks.push(chunk));
  const [code] = await once(child, 'close');
  return { name, ok: code === 0, ms: performance.now() - started, output: Buffer.concat(chunks).toString() };
}

/** Runs the stages in order and returns each step's result. Stops after the first stage in which a step fails. */
export async function runStages(stages: readonly Stage[]): Promise<StepResult[]> {
  for (const step of stages.flat()) step.prepare?.();
  const results: StepResult[] = [];
  for (const stage of stages) {
    const ended = await Promise.all(stage.map((step, index) => runStep(step, index === 0)));
    for (const { name, ok, output } of ended.slice(1))
      console.log(`${heading(name)}\n${ok ? output.split('\n').slice(-10).join('\n') : output}`);
    results.push(...ended);
    if (ended.some(({ ok }) => !ok)) break;
  }
  return results;
}
