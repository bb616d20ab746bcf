/** Builds the first World of a run from a Start. The setup runs here, before the journal begins. */
import { installClientLog } from '#shell/client-log.ts';
import type { ShellWorld } from '#shell/types.ts';
import { type RunOptions, Simulation, type SimulationDefinition } from '#simulator/kernel/simulation.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';
import { DEFAULT_RELEASE, migrateRelease } from '#simulator/scenarios/release-name.ts';
import { atRelease } from '#simulator/scenarios/releases.ts';
import { readResult, writeResult } from '../base/build-results.ts';
import type { Task } from '../base/task.ts';
import { hideSetup } from './hide-setup.ts';
import { parseStart } from './schema.ts';
import { playSetup, type SetupLoader } from './setup.ts';
import { DEFAULT_SEED, hasSetup, type Start, scenarioName } from './start.ts';

export interface BuildTools extends RunOptions {
  /** Returns the simulation definition of the cluster before any setup. */
  readonly define: (cluster: string | ClusterSpec, seed: number) => SimulationDefinition<ShellWorld>;
  /** Loads the setup script of a lab or the demo. Needed only for Starts that refer to one. */
  readonly loadSetup?: SetupLoader;
}

const CACHE_SIZE = 12;
/** Built Worlds, the most recently used last. */
const cache = new Map<string, ShellWorld>();

function clusterOf(start: Start): string | ClusterSpec {
  const { cluster } = start;
  if (typeof cluster === 'string') return scenarioName(start);
  const release = migrateRelease(start.release);
  return release === DEFAULT_RELEASE ? cluster : atRelease(cluster, release);
}

function* buildWorld(
  start: Start,
  bare: SimulationDefinition<ShellWorld>,
  tools: BuildTools,
): Task<ShellWorld> {
  for (const progress of bare.prepare?.() ?? []) yield hasSetup(start) ? 0 : progress;
  if (!hasSetup(start)) return bare.start();
  const simulation = new Simulation(bare, { keepsCheckpoints: false });
  yield* playSetup(simulation, start, tools.loadSetup);
  const world = simulation.snapshot();
  if (!world) throw new Error('The setup ends while a command is running that cannot be resumed.');
  hideSetup(world, start);
  return world;
}

/**
 * A fresh run of the Start. A Start that was built recently is copied from the cache without yielding.
 * @throws Error that names the invalid field or the setup line that failed.
 */
export function* buildStart(start: Start, tools: BuildTools): Task<Simulation<ShellWorld>> {
  const parsed = parseStart(start);
  if (!parsed.ok) throw new RangeError(`Invalid start: ${parsed.reason}`);
  const bare = tools.define(clusterOf(start), start.seed ?? DEFAULT_SEED);
  const key = JSON.stringify(parsed.start);
  const world =
    cache.get(key) ??
    readResult<ShellWorld>(['start', key])?.value ??
    writeResult(['start', key], yield* buildWorld(start, bare, tools));
  if (start.isExam && !world.shell.isExam) {
    world.shell.isExam = true;
    installClientLog(world);
  }
  cache.delete(key);
  cache.set(key, world);
  for (const old of [...cache.keys()].slice(0, -CACHE_SIZE)) cache.delete(old);
  return new Simulation({ ...bare, start: () => bare.clone(world) }, tools);
}
