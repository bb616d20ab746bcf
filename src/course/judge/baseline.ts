/** The baseline for judging work on an exercise: its start, and the states that its sample solution leads to. */
import { definitionOf } from '#shell/on-demand.ts';
import '#simulator/all-rules.ts';
import type { ShellWorld } from '#shell/types.ts';
import { type JournalEntry, Simulation } from '#simulator/kernel/simulation.ts';
import type { Task } from '../base/task.ts';
import type { Step, World } from '../exercise/exercise.ts';
import { playSetup } from '../exercise/play.ts';
import type { Wording } from '../exercise/sentence.ts';
import { replayRun } from '../run/replay.ts';
import { runInSlices } from '../script/run.ts';
import type { PossibleHarm } from './harm.ts';
import type { RemovalFinder } from './removals.ts';
import { SETTLE_MS } from './standard-harms.ts';

const SLICE_MS = 10_000;

/** A run that continues from a copy of this World. */
export function runFrom(world: World): Simulation<ShellWorld> {
  return new Simulation(definitionOf(world), { keepsCheckpoints: false });
}

export const copyOf = (world: World): World => definitionOf(world).start();

/** A moment of a run, and the inputs that led to it. */
export interface RunState {
  readonly world: World;
  readonly entries: readonly JournalEntry[];
}

function* settle(run: Simulation<ShellWorld>): Task<World> {
  for (let ms = 0; ms < SETTLE_MS; ms += SLICE_MS) {
    run.apply({ kind: 'advance', ms: SLICE_MS });
    yield ms / SETTLE_MS;
  }
  return run.world;
}

export class Baseline {
  readonly start: World;
  readonly harms: readonly PossibleHarm[];
  readonly wording: Wording;
  /** What the work must not remove, unless the sample solution does. */
  readonly removals: readonly RemovalFinder[];
  readonly #steps: readonly Step[];
  #sample: readonly World[] | undefined;

  constructor(
    start: World,
    steps: readonly Step[],
    harms: readonly PossibleHarm[],
    wording: Wording,
    removals: readonly RemovalFinder[] = [],
  ) {
    this.start = start;
    this.harms = harms;
    this.wording = wording;
    this.removals = removals;
    this.#steps = steps;
  }

  /**
   * Returns the World a few minutes after the given state, when a pending watchdog has fired and a rebooting host is
   * back.
   */
  *settled({ world, entries }: RunState): Task<World> {
    if (world.shell.coroutines.length === 0) return yield* settle(runFrom(world));
    // Replay from the start, because not every running command can continue in a copy of the World.
    const run = runFrom(this.start);
    yield* replayRun(run, { entries, endMs: world.kernel.nowMs });
    return yield* settle(run);
  }

  /** The states that the sample solution passes through, the last one settled. It is played on first use. */
  *sample(): Task<readonly World[]> {
    if (this.#sample) return this.#sample;
    const run = runFrom(this.start);
    const worlds: World[] = [];
    for (const [index, step] of this.#steps.entries()) {
      const { setup = [], solution, goals, guards, timeoutMs } = step;
      playSetup(step, run);
      if (index > 0 || setup.length > 0) worlds.push(copyOf(run.world));
      for (const _ of runInSlices(solution, run, { goals: [...goals, ...guards], timeoutMs }))
        yield index / this.#steps.length;
    }
    this.#sample = [...worlds, yield* settle(run)];
    return this.#sample;
  }
}
