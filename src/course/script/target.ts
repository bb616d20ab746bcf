/** The interface of a simulation on which a script is played. */
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';

/** A point in a run that can be returned to: the number of inputs applied, and the virtual time. */
export interface RunMark {
  readonly position: number;
  readonly atMs: number;
}

export interface ScriptTarget {
  readonly world: Readonly<ShellWorld>;
  apply(input: Input): void;
  /** The present moment. */
  mark(): RunMark;
  /** Rewinds the run to `mark` and discards everything after it. */
  returnTo(mark: RunMark): void;
}

/** Wraps a simulation as a script target. */
export function simulationTarget(simulation: Simulation<ShellWorld>): ScriptTarget {
  return {
    get world() {
      return simulation.world;
    },
    apply: (input) => simulation.apply(input),
    mark: () => ({ position: simulation.position, atMs: simulation.nowMs }),
    returnTo: ({ position, atMs }) => {
      simulation.replay({ entries: simulation.journal.entries.slice(0, position), endMs: atMs });
    },
  };
}
