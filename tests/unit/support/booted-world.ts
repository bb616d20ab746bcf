import type { World } from '#simulator/cluster.ts';
import { memoize } from '#simulator/kernel/memoize.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import { type ClusterSpec, createWorld } from '#simulator/scenario.ts';

const boots = memoize((): { world?: World } => ({}), 16);

/** Like `createWorld`, but copies a recent boot of the same cluster. Tests of determinism need `createWorld` itself. */
export function bootedWorld(spec: ClusterSpec, seed: number): World {
  // In a spec, an explicit undefined can mean that a file is missing.
  const boot = boots(JSON.stringify([spec, seed], (_, value) => value ?? null));
  boot.world ??= createWorld(spec, seed);
  return cloneWorld(boot.world, ['events']);
}
