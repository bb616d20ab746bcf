import { expect, test } from 'vitest';
import { loadSetup } from '../../../../labs/index.ts';
import { loadSimulation } from '../../../../src/course/start/simulation.ts';
import { clusterLabs } from '../../labs/learner.ts';

test.each(clusterLabs)('the setup of $id stays hidden', async ({ start }) => {
  const { world } = await loadSimulation(start, loadSetup);
  expect(world.output.filter(({ stream }) => stream === 'echo')).toEqual([]);
  expect(Object.values(world.shell.sessions).flatMap(({ history }) => history)).toEqual([]);
});
