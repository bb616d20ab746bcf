import { expect, it } from 'vitest';
import { loadExercise } from '../../../../../src/site/exercises/index.ts';
import { preparedDemo, typedDemoAt } from '../../../../../src/site/worlds/demo-steps.ts';
import { readingMs } from '../../../../../src/widgets/activities/demo/playing-time.ts';
import { shopView } from '../../../../../src/widgets/activities/demo/shop-view.ts';

const { steps } = await loadExercise('live-demo', 'en');
const indexOf = (id: string) => steps.findIndex((step) => step.id === id);

async function after(id: string) {
  const { world, marks } = await typedDemoAt('en', indexOf(id) + 1);
  const { servers, downtime } = shopView(world, 'en', marks[indexOf(id)].atMs);
  const orders = (at: number) => servers[at].orders.map(({ state }) => state).join(' ');
  return [servers[0].shop, orders(0), servers[1].shop, orders(1), downtime];
}

const SAFE = 'stored stored stored';

it.each([
  ['qdevice', undefined, '', undefined, '', undefined],
  ['arm', 'open', `${SAFE} single single`, 'copy', SAFE, undefined],
  ['plug', 'closed', `${SAFE} single single`, 'waiting', `${SAFE} lost lost`, { ms: 17_000, isOver: false }],
  ['boot', 'left', `${SAFE} single single`, 'open', `${SAFE} lost lost`, { ms: 222_000, isOver: true }],
])('shows the shop, its orders and the clock after the step %s', async (id, ...expected) => {
  expect(await after(id)).toEqual(expected);
});

it('shows no downtime for the planned moves, and a shop that is open on one server only', async () => {
  for (const id of ['migrate-live', 'migrate-restart', 'home', 'tidy']) {
    const [first, , second, , downtime] = await after(id);
    expect([[first, second].sort(), downtime], id).toEqual([['copy', 'open'], undefined]);
  }
});

it.each(['de', 'en'] as const)('pulls the plug within 20 seconds of Play (%s)', async (lang) => {
  const plug = (await loadExercise('live-demo', lang)).steps[indexOf('plug')];
  expect(plug.solution[0].kind).toBe('fault');
  expect(readingMs(plug, 'ready')).toBeLessThan(20_000);
  expect((await preparedDemo(lang)).times.type[indexOf('plug')]).toBeLessThan(20_000);
});
