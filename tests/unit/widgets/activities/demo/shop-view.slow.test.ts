import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { unpackStep } from '#course/demo/prepared-step.ts';
import { measurePowerCut } from '#course/exercise/facts/power-cut.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { preparedDemo } from '#site/worlds/demo-steps.ts';
import { readingMs } from '#widgets/activities/demo/playing-time.ts';
import { shopView } from '#widgets/activities/demo/shop-view.ts';
import { stepFileName } from '#widgets/activities/demo/step-files.ts';

const { steps } = await loadExercise('live-demo', 'en');
const indexOf = (id: string) => steps.findIndex((step) => step.id === id);

async function resultOf(id: string, form: 'type' | 'click') {
  const file = (await preparedDemo('en')).files.get(stepFileName(form, indexOf(id) + 1));
  const { world, marks } = unpackStep(gunzipSync(file).toString());
  return { world, ...shopView(world, 'en', marks[indexOf(id)].atMs) };
}

async function after(id: string) {
  const { servers, downtime } = await resultOf(id, 'type');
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

describe.each(['type', 'click'] as const)('the picture agrees with the captions (%s)', (form) => {
  const statesAfter = async (id: string) =>
    (await resultOf(id, form)).servers.map(({ orders }) => orders.map(({ state }) => state));

  it('never draws a replica as an empty disk', async () => {
    for (const { id } of steps.slice(indexOf('replicate')))
      for (const states of await statesAfter(id)) expect(states, id).toContain('stored');
  });

  it('stops the clock of the fencing step at the wait that the result names', async () => {
    const { downtimeMs, bootMs } = measurePowerCut((await resultOf('measure', form)).world);
    const { downtime, servers } = await resultOf('recovery', form);
    expect([downtime.ms, servers[1].shop]).toEqual([downtimeMs - bootMs, 'starting']);
  });

  it('keeps the missing orders on PMX1 until replication overwrites them', async () => {
    for (const id of ['hold', 'power-on', 'rescue']) {
      const [old, current] = await statesAfter(id);
      expect([old.includes('single'), current.includes('lost')], id).toEqual([true, true]);
    }
    expect((await statesAfter('replicate-back'))[0]).not.toContain('single');
  });

  it('ends with a current copy', async () => {
    const [, copy] = await statesAfter('tidy');
    // One order can arrive after the last run.
    expect(copy.slice(0, 4)).toEqual(Array(4).fill('stored'));
  });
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
