/**
 * The interface of the code that a scene (a page's simulation) loads lazily: the simulator and the encoding of runs
 * for links. Types only.
 */

import type { Task } from '#course/base/task.ts';
import type { encodeRun, readRun } from '#course/run/saved-run.ts';
import type { Start } from '#course/start/start.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import type { Input, KernelWorld } from '#simulator/kernel/types.ts';
import type { ActivityFilter } from './clock-speed.ts';
import type { ShellWork } from './shell-work.ts';

export interface SceneRuntime<W extends KernelWorld> extends ActivityFilter<W> {
  /** Builds a new simulation and runs its setup. */
  readonly build: (start: Start) => Task<Simulation<W>>;
  /** Starts all downloads that these inputs are likely to need, so that they run in parallel. */
  readonly prefetch?: (inputs: readonly Input[]) => void;
  /** Applies the inputs that every run needs first (logins). */
  readonly prepare: (simulation: Simulation<W>) => void;
  /** Whether an input is one that widgets send automatically. `undo` skips such inputs. */
  readonly isHousekeeping: (input: Input) => boolean;
  /** Running totals of the computation done by all simulated shells on the page. */
  readonly totalWork?: ShellWork;
  readonly outcomeOf: (world: Readonly<W>) => string;
  readonly encodeRun: typeof encodeRun;
  readonly readRun: typeof readRun;
}
