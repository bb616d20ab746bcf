/** Stored runs refer to a setup by name, so it must keep leading to the same state at the same time. */
import { expect, test } from 'vitest';
import { outcomeOf } from '#course/run/outcome.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import { loadExercise, loadSetup } from '#site/exercises/index.ts';
import setups from '../../released/setups.json' with { type: 'json' };

async function startOf(name) {
  const [id, variant] = name.split(' ');
  if (id === 'demo') return { cluster: 'empty-pair', setup: [{ demo: variant }] };
  const { start, setups: scripts } = await loadExercise(id, 'en', {}, 1);
  return { cluster: start.cluster, release: variant, setup: scripts[1]?.length > 0 ? [{ lab: id }] : [] };
}

/** Setups that include a `zfs send`, which took no time when they were released. A stored journal moves with them. */
const SEND_MS = { 'demo replicate-back': 11_400 };

test.each(Object.entries(setups))('the released setup of %s is unchanged', async (name, released) => {
  const { nowMs, world } = await loadSimulation(await startOf(name), loadSetup);
  expect({ startMs: nowMs - (SEND_MS[name] ?? 0), outcome: outcomeOf(world) }).toEqual(released);
});
