/** Test helper: a simulated cluster with one terminal session per host. */

import type { ControlKey } from '#shell/session/inputs.ts';
import { startSimulation } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { RunOptions, Simulation } from '#simulator/kernel/simulation.ts';

const TIMEOUT_MS = 600_000;
const STEP_MS = 200;

export interface ConsoleResult {
  /** Standard output and standard error, without echo and prompts. */
  readonly text: string;
  readonly exitCode: number;
  /** The prompt or question at which the terminal is waiting. */
  readonly prompt: string;
  readonly mode: string;
  readonly tookMs: number;
}

export class Console {
  readonly simulation: Simulation<ShellWorld>;

  constructor(scenario = 'empty-pair', seed = 1, options?: RunOptions) {
    this.simulation = startSimulation(scenario, seed, options);
    for (const host of Object.keys(this.world.hardware.hosts)) this.open(host);
  }

  get world(): Readonly<ShellWorld> {
    return this.simulation.world;
  }

  open(host: string): void {
    this.simulation.apply({ kind: 'shell.open', session: host, host, columns: 80, rows: 500 });
  }

  fault(fault: Fault): void {
    this.simulation.apply({ kind: 'hardware.fault', fault });
  }

  advance(ms: number): void {
    this.simulation.apply({ kind: 'advance', ms });
  }

  press(host: string, key: ControlKey): ConsoleResult {
    return this.#watch(
      host,
      () => this.simulation.apply({ kind: 'shell.key', session: host, key }),
      TIMEOUT_MS,
    );
  }

  /** Types each line as soon as the terminal is ready for input. Waits at most `limitMs` of simulated time per line. */
  run(host: string, lines: string | readonly string[], limitMs = TIMEOUT_MS): ConsoleResult {
    const all = typeof lines === 'string' ? [lines] : lines;
    return this.#watch(
      host,
      () => {
        for (const [index, text] of all.entries()) {
          if (index > 0) this.#settle(host, limitMs);
          this.simulation.apply({ kind: 'shell.line', session: host, text });
        }
      },
      limitMs,
    );
  }

  /** Returns a host's standard output and standard error from output chunk `from` onwards. */
  shown(host: string, from = 0): string {
    return this.world.output
      .slice(from)
      .filter((chunk) => chunk.session === host && (chunk.stream === 'stdout' || chunk.stream === 'stderr'))
      .map((chunk) => chunk.text)
      .join('');
  }

  #settle(host: string, limitMs: number): void {
    const untilMs = this.simulation.nowMs + limitMs;
    while (this.world.shell.sessions[host]?.mode === 'busy' && this.simulation.nowMs < untilMs) {
      this.advance(Math.min(STEP_MS, untilMs - this.simulation.nowMs));
    }
  }

  #watch(host: string, act: () => void, limitMs: number): ConsoleResult {
    const from = this.world.output.length;
    const startMs = this.simulation.nowMs;
    act();
    this.#settle(host, limitMs);
    const session = this.world.shell.sessions[host];
    return {
      text: this.shown(host, from),
      exitCode: session?.lastExit ?? -1,
      prompt: session?.promptText ?? '',
      mode: session?.mode ?? 'closed',
      tookMs: this.simulation.nowMs - startMs,
    };
  }
}
