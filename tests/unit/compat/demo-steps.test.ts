import { expect, it } from 'vitest';
import { addGuests } from '../../../labs/live-demo/add-guests.ts';
import { addWitness } from '../../../labs/live-demo/add-witness.ts';
import { buildCluster } from '../../../labs/live-demo/build-cluster.ts';
import { areHome, isBack } from '../../../labs/live-demo/homecoming.ts';
import { loseNode } from '../../../labs/live-demo/lose-node.ts';
import { shareStorage } from '../../../labs/live-demo/share-storage.ts';
import { setupOf } from '../../../src/compat/labs/adapter.ts';
import { fingerprintOf } from '../../../src/course/base/fingerprint.ts';
import { loadSimulation } from '../../../src/course/start/simulation.ts';
import { loadSetup } from '../../../src/site/exercises/index.ts';

const startBefore = (demo: string) => ({ cluster: 'empty-pair', setup: [{ demo }] });
const opening = [...buildCluster, ...addWitness, ...shareStorage, ...addGuests];

it('gives a lab written in TypeScript the same cluster as the demo', async () => {
  const start = startBefore('migrate-live');
  const { world } = await loadSimulation(start, async () => setupOf(opening));
  expect(fingerprintOf(world)).toBe(fingerprintOf((await loadSimulation(start, loadSetup)).world));
  expect([isBack.isMet(world), areHome.isMet(world)]).toEqual([true, true]);
});

it('loses PMX1 as the demo does', async () => {
  const start = startBefore('hold');
  const armed = await loadSetup({ demo: 'arm' });
  const { world } = await loadSimulation(start, async () => [...armed, ...setupOf(loseNode)]);
  expect(fingerprintOf(world)).toBe(fingerprintOf((await loadSimulation(start, loadSetup)).world));
  expect([isBack.isMet(world), areHome.isMet(world)]).toEqual([false, false]);
});
