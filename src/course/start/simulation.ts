/**
 * Creates simulations from a Start with all shell programs loaded, for tests, tools, workers and the site's build.
 * These rarely rewind, so by default the runs keep no checkpoints.
 */
import { shellDefinition } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { RunOptions, Simulation } from '#simulator/kernel/simulation.ts';
import { runAsync, runSync } from '../base/task.ts';
import { type BuildTools, buildStart } from './build.ts';
import type { Start } from './start.ts';

/** Builds a simulation synchronously. The Start's setup must consist only of script lines. */
export function simulationOf(
  start: Start,
  { keepsCheckpoints = false }: RunOptions = {},
): Simulation<ShellWorld> {
  return runSync(buildStart(start, { define: shellDefinition, keepsCheckpoints }));
}

/**
 * Builds a simulation of a Start that may refer to a lab or the demo. `loadSetup` is in
 * `src/site/exercises/index.ts`.
 */
export function loadSimulation(
  start: Start,
  loadSetup: BuildTools['loadSetup'],
): Promise<Simulation<ShellWorld>> {
  return runAsync(buildStart(start, { define: shellDefinition, loadSetup, keepsCheckpoints: false }));
}
