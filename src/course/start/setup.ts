/** Plays the setup of a Start and checks that each part succeeds. The generators yield wherever they may be paused. */
import type { ShellWorld } from '../../shell/types.ts';
import type { Simulation } from '../../simulator/kernel/simulation.ts';
import type { Failure } from '../demo/instruction.ts';
import type { DemoStep } from '../demo/screenplay.ts';
import { StepRun } from '../demo/step-run.ts';
import { carryOut, ensureSession } from '../script/directives.ts';
import { PATIENCE_MS, parseScriptLine } from '../script/play.ts';
import { simulationStage } from '../script/stage.ts';
import type { SetupLine } from './start.ts';
import type { Condition } from './workload.ts';

/** Virtual time that a checked command or a condition may take. */
const TIMEOUT_MS = 3_600_000;
const SETUP_MS_MAX = 86_400_000;
const SLICE_MS = 5000;
const STEP_POLL_MS = 100;
const ERROR_LENGTH_MAX = 400;

export type SetupAction = string | SetupLine | Condition | DemoStep;

interface RunningCommand extends SetupLine {
  readonly outputFrom: number;
}

function failureText(failure: Failure): string {
  switch (failure.kind) {
    case 'check':
      return failure.reasons.map(({ en }) => en).join(' ');
    case 'question':
      return `no answer to '${failure.question}'`;
    case 'timeout':
      return `'${failure.line}' did not finish`;
    case 'no-terminal':
      return `${failure.session} is down`;
  }
}

export class Setup {
  readonly #simulation: Simulation<ShellWorld>;
  /** Commands whose exit code is still to be checked, by host. */
  readonly #running = new Map<string, RunningCommand>();
  /** The terminal that `@ key` goes to. */
  #host: string;

  constructor(simulation: Simulation<ShellWorld>) {
    this.#simulation = simulation;
    this.#host = Object.keys(simulation.world.hardware.hosts)[0] ?? '';
  }

  *play(action: SetupAction): Generator<void> {
    yield;
    if (typeof action === 'string') yield* this.#playLine({ line: action, exit: 0 });
    else if ('exit' in action) yield* this.#playLine(action);
    else if ('isMet' in action) yield* this.#waitUntil(action);
    else yield* this.#playStep(action);
  }

  /** Waits for commands that are still running after their last answer. */
  *finish(): Generator<void> {
    for (const [host, { line }] of this.#running) {
      yield* this.#settle(host);
      if (this.#running.has(host)) throw new Error(`'${line}' is still waiting for input.`);
    }
  }

  *#playLine(entry: SetupLine): Generator<void> {
    const line = parseScriptLine(entry.line);
    if (!line) return;
    if ('host' in line) this.#host = line.host;
    if (line.kind === 'advance') yield* this.#advance(line.ms);
    else if (line.kind === 'command') yield* this.#runCommand(line.host, line.text, entry);
    else if (line.kind === 'answer') this.#type(line.host, line.text);
    else if (line.kind !== 'node') carryOut(this.#simulation, this.#host, line);
  }

  #type(host: string, text: string): void {
    ensureSession(this.#simulation, host);
    this.#simulation.apply({ kind: 'shell.line', session: host, text });
  }

  *#runCommand(host: string, text: string, entry: SetupLine): Generator<void> {
    const { world } = this.#simulation;
    if (this.#running.has(host)) yield* this.#settle(host);
    if (entry.exit !== 'any' && !this.#running.has(host)) {
      ensureSession(this.#simulation, host);
      if (world.shell.sessions[host]?.mode === 'closed') throw new Error(`'${entry.line}': ${host} is down.`);
      this.#running.set(host, { ...entry, outputFrom: world.output.length });
    }
    this.#type(host, text);
    yield* this.#settle(host);
  }

  /** Lets time pass until the terminal waits for input, then checks the exit code if the command has ended. */
  *#settle(host: string): Generator<void> {
    const simulation = this.#simulation;
    const session = simulation.world.shell.sessions[host];
    const command = this.#running.get(host);
    const endMs = simulation.nowMs + (command ? TIMEOUT_MS : PATIENCE_MS);
    while (session?.mode === 'busy' && simulation.nowMs < endMs) {
      simulation.advanceToNextTimer(endMs - simulation.nowMs);
      yield;
    }
    if (!session || !command) return;
    if (session.mode === 'busy') throw new Error(`'${command.line}' did not finish.`);
    // A command such as `reboot` ends its own session and leaves no exit code.
    if (session.mode === 'closed') this.#running.delete(host);
    if (session.mode !== 'prompt' || session.pendingInput !== '') return;
    this.#running.delete(host);
    if (session.lastExit !== command.exit) throw this.#exitError(host, command, session.lastExit);
  }

  #exitError(host: string, { line, exit, outputFrom }: RunningCommand, actual: number): Error {
    const stderr = this.#simulation.world.output
      .slice(outputFrom)
      .filter(({ session, stream }) => session === host && stream === 'stderr')
      .map(({ text }) => text)
      .join('');
    return new Error(
      `'${line}' exited with ${actual}, expected ${exit}. ${stderr.slice(0, ERROR_LENGTH_MAX)}`.trim(),
    );
  }

  *#advance(ms: number): Generator<void> {
    if (this.#simulation.nowMs + ms > SETUP_MS_MAX) throw new Error('A setup may take at most 24 hours.');
    for (let leftMs = ms; leftMs > 0; leftMs -= SLICE_MS) {
      this.#simulation.apply({ kind: 'advance', ms: Math.min(leftMs, SLICE_MS) });
      yield;
    }
  }

  *#waitUntil({ description, isMet }: Condition): Generator<void> {
    for (let waitedMs = 0; !isMet(this.#simulation.world); waitedMs += SLICE_MS) {
      if (waitedMs >= TIMEOUT_MS) throw new Error(`Timed out waiting until ${description}.`);
      yield* this.#advance(SLICE_MS);
    }
  }

  *#playStep(step: DemoStep): Generator<void> {
    yield* this.finish();
    const run = new StepRun(step, simulationStage(this.#simulation));
    for (let next = run.next(); next.kind !== 'step-done'; next = run.next()) {
      if (next.kind === 'failed') throw new Error(`Step '${step.id}' failed: ${failureText(next.failure)}`);
      if (next.kind === 'wait') yield* this.#advance(STEP_POLL_MS);
      if (next.kind === 'enter') yield;
    }
  }
}
