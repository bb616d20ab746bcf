/** The quorum figures beside the full simulator. */
import { describe, expect, it } from 'vitest';
import { masterOf } from '#simulator/experiments/failover.ts';
import { isQuorate } from '#simulator/quorum/views.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { HA_TIMEOUTS } from '#site/figures/worked/failover-plan.ts';
import { failoverCase } from '#widgets/figures/failover-case.ts';
import { FIGURES } from '#widgets/figures/quorum/QuorumFigures.tsx';
import { frameOf, restAfter, stopsFrom, textsIn } from './frames.ts';
import { haShopOn, simulatedCluster } from './simulated-cluster.ts';

const badgesIn = (frame) =>
  textsIn(frame).filter((text) => ['quorum', 'no quorum', 'off', 'reset'].includes(text));
const sequencesOf = (names, length) =>
  length === 0
    ? [[]]
    : sequencesOf(names, length - 1).flatMap((before) => names.map((name) => [...before, name]));

function simulatedBadges(preset, actions) {
  const cluster = simulatedCluster(presets[preset]);
  const broken = new Set();
  for (const action of actions) {
    const isRepair = broken.delete(action) || !broken.add(action);
    if (action === 'cable') cluster.corosync(isRepair ? 'plug' : 'unplug', 'PMX1');
    else
      cluster.fault({
        kind: isRepair ? 'power-on' : 'power-off',
        host: action === 'node' ? 'PMX1' : 'zeuge',
      });
    cluster.run(180);
  }
  const badgeOf = (node) => (isQuorate(cluster.world, node) ? 'quorum' : 'no quorum');
  return [broken.has('node') ? 'off' : badgeOf('PMX1'), badgeOf('PMX2')];
}

describe.each([
  ['two-nodes', 'pair', ['cable']],
  ['without-qdevice', 'pair', ['node']],
  ['qdevice', 'pair-qdevice', ['node', 'cable', 'qdevice']],
])('the figure %s', (view, preset, switches) => {
  it.each([1, 2, 3].flatMap((length) => sequencesOf(switches, length)).map((actions) => [actions]))(
    'gives quorum to the same nodes as the simulator after %j',
    (actions) => {
      const figure = FIGURES[view];
      expect(badgesIn(frameOf(figure, restAfter(figure, ...actions)))).toEqual(
        simulatedBadges(preset, actions),
      );
    },
  );
});

it('leaves the shop closed on PMX2 while HA is off, and says that PMX2 may start it', () => {
  const frame = frameOf(FIGURES.qdevice, restAfter(FIGURES.qdevice, 'node'));
  expect(textsIn(frame)).toEqual(expect.arrayContaining(['closed', 'may start', 'QDevice votes for PMX2']));
  expect(textsIn(frame)).not.toContain('open');
});

it.each([
  [['cable'], 'PMX1', 'lower node ID'],
  [['qdevice', 'cable', 'qdevice'], 'PMX1', 'lower node ID'],
  [['node', 'cable', 'node'], 'PMX2', 'already had quorum'],
  [['cable', 'node', 'node'], 'PMX2', 'already had quorum'],
])('says after %j why the QDevice votes for %s', (actions, node, reason) => {
  const { result, detail } = frameOf(FIGURES.qdevice, restAfter(FIGURES.qdevice, ...actions));
  expect(result).toBe(`Only ${node} has a majority.`);
  expect(detail).toContain(reason);
});

describe('the figure on fencing', () => {
  const figure = FIGURES['three-nodes'];

  it('never has two open shops, and ends with the shop open on the majority', () => {
    const rest = restAfter(figure, 'cut');
    for (let time = 0; time < rest.time; time += 0.1)
      expect(
        textsIn(frameOf(figure, { ...rest, time })).filter((text) => /^(open|starting)$/.test(text)).length,
      ).toBeLessThan(2);
    expect(
      stopsFrom(figure, { ...rest, time: 0 }).map((stop) => badgesIn(frameOf(figure, stop)).join()),
    ).toEqual(['', 'no quorum,quorum,quorum', ...Array(3).fill('reset,quorum,quorum')]);
    expect(textsIn(frameOf(figure, rest))).toEqual(expect.arrayContaining(['open', '2:55\u00a0min']));
  });

  it('resets the node and starts the shop within a round of the simulator', () => {
    const clusters = [1, 2, 3, 4, 5, 6].map((seed) => simulatedCluster(presets.trio, haShopOn('PMX1'), seed));
    const cluster = clusters.find(({ world }) => masterOf(world) !== 'PMX1');
    cluster.corosync('unplug', 'PMX1');
    const events = cluster.run(200);
    const secondsTo = (kind) => events.find((event) => JSON.stringify(event).includes(`"${kind}"`)).seconds;
    const { resetS, startedS } = failoverCase(HA_TIMEOUTS);
    expect(Math.abs(secondsTo('guests.ended') - resetS)).toBeLessThanOrEqual(HA_TIMEOUTS.roundS);
    expect(Math.abs(secondsTo('guests.started') - startedS)).toBeLessThanOrEqual(HA_TIMEOUTS.roundS);
  });
});

it('shows PMX2 the same doubt whether PMX1 has failed or the cable is cut', () => {
  const [failed, cut] = FIGURES.silence.states.map((moment) => textsIn(frameOf(FIGURES.silence, moment)));
  expect(failed.slice(-2)).toEqual(['Has PMX1 failed,', 'or only the cable?']);
  expect(cut.slice(-2)).toEqual(failed.slice(-2));
});

it('ends in two open shops, each with its own fourth order, if PMX2 starts the shop anyway', () => {
  const texts = textsIn(frameOf(FIGURES.silence, restAfter(FIGURES.silence, 'cut', 'start')));
  expect(texts.filter((text) => text === 'runs twice' || text === '4')).toHaveLength(4);
});

it('shows that two_node gives both sides quorum, and an extra vote neither', () => {
  const badges = FIGURES.shortcuts.stills.map((moment) => badgesIn(frameOf(FIGURES.shortcuts, moment)));
  expect(badges).toEqual([
    ['quorum', 'quorum'],
    ['off', 'no quorum'],
  ]);
});
