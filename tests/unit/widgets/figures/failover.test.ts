/** The failover figures beside the full simulator. */
import { describe, expect, it } from 'vitest';
import { PLANNED_FAILOVER_MINUTES } from '../../../../src/course/models/cluster/failover-seconds.ts';
import { masterOf, measureFailover } from '../../../../src/simulator/experiments/failover.ts';
import { isQuorate } from '../../../../src/simulator/quorum/views.ts';
import { presets } from '../../../../src/simulator/scenarios/presets.ts';
import { BOOT_SECONDS, HA_TIMEOUTS } from '../../../../src/site/figures/worked/failover-plan.ts';
import { playSession } from '../../../../src/site/sessions/play-session.ts';
import { FIGURES } from '../../../../src/widgets/figures/failover/FailoverFigures.tsx';
import { SHORT_LOCK_S, storyOf } from '../../../../src/widgets/figures/failover/story.ts';
import { frameOf, restAfter, stopsFrom, textsIn, withAction } from './frames.ts';
import { haShopOn, simulatedCluster } from './simulated-cluster.ts';

const secondsIn = (text) => {
  const [, minutes, seconds] = /(\d):(\d\d)\smin/.exec(text);
  return minutes * 60 + Number(seconds);
};
const numbersIn = (texts) => texts.filter((text) => /^[1-9]\d*$/.test(text)).map(Number);

/** The texts of each tenth of a second from the cut until the figure rests. */
function framesAfterCut(figure, before = { time: 0, actions: [] }) {
  const cut = withAction(before, 'cut');
  const tenths = Math.round((stopsFrom(figure, cut).at(-1).time - cut.time) * 10);
  return Array.from({ length: tenths + 1 }, (_, at) =>
    textsIn(frameOf(figure, { ...cut, time: cut.time + at / 10 })),
  );
}

describe('the figure on the phases', () => {
  const figure = FIGURES.phases;
  const frames = framesAfterCut(figure);
  const clockAt = (text) => secondsIn(frames.find((texts) => texts.includes(text)).join());

  it('resets PMX1 and starts the shop within a round of the simulator', () => {
    const cluster = [1, 2, 3, 4, 5, 6]
      .map((seed) => simulatedCluster(presets['pair-qdevice'], haShopOn('PMX1'), seed))
      .find(({ world }) => masterOf(world) !== 'PMX1');
    cluster.corosync('unplug', 'PMX1');
    cluster.fault({ kind: 'unplug', host: 'PMX1', nic: 'eno1' });
    const events = cluster.run(200);
    const secondsTo = (kind) => events.find(({ type }) => type === kind).seconds;
    expect([isQuorate(cluster.world, 'PMX1'), isQuorate(cluster.world, 'PMX2')]).toEqual([false, true]);
    expect(Math.abs(secondsTo('guests.ended') - clockAt('reset'))).toBeLessThanOrEqual(HA_TIMEOUTS.roundS);
    expect(Math.abs(secondsTo('guests.started') - clockAt('starting'))).toBeLessThanOrEqual(
      HA_TIMEOUTS.roundS,
    );
  });

  it('lets PMX2 start the shop only when the lock has outlasted the watchdog', () => {
    expect(numbersIn(textsIn(frameOf(figure, { time: 0, actions: [] })))).toEqual([70, 120]);
    expect(clockAt('may start') - clockAt('reset')).toBe(HA_TIMEOUTS.lockS - HA_TIMEOUTS.watchdogS);
    expect(frames.flat()).not.toContain('runs twice');
  });

  it.each([0, 0.7, 2.2, 2.45, 61.3])(
    'tells the same failover after a cut at %s s, and never refills',
    (time) => {
      const later = framesAfterCut(figure, { time, actions: [] });
      expect(later.slice(10)).toEqual(frames.slice(10));
      const locks = later.slice(0, 100).map((texts) => numbersIn(texts).at(-1));
      expect(locks).toEqual(locks.toSorted((one, other) => other - one));
    },
  );

  it('has a slider from the cut to the frame at which it rests', () => {
    const rest = stopsFrom(figure, withAction({ time: 1.3, actions: [] }, 'cut')).at(-1);
    expect(frameOf(figure, rest).scrubber).toMatchObject({ from: 1.3, to: rest.time, valueText: '2:55 min' });
  });

  it('gives slides the five states of a node that has lost power', () => {
    const states = figure.states.map((moment) => textsIn(frameOf(figure, moment)));
    const shopOf = (texts) => texts.find((text) => ['must wait', 'starting', 'open'].includes(text));
    expect(states.map(shopOf)).toEqual(['must wait', 'must wait', 'must wait', 'starting', 'open']);
    for (const texts of states) expect(texts).toEqual(expect.arrayContaining(['off', 'closed', 'QDevice']));
  });
});

it('runs the shop twice if the lock is shorter than the watchdog', () => {
  const texts = textsIn(frameOf(FIGURES.timers, restAfter(FIGURES.timers, 'shorten', 'cut')));
  expect(texts.filter((text) => text === 'runs twice')).toHaveLength(2);
});

it('opens the shortened lock when its time is up, before the watchdog resets PMX1', () => {
  const moment = restAfter(FIGURES.timers, 'shorten', 'cut');
  const { expiredS, lockAgeS, startedS, resetS } = storyOf({ ...moment, timeouts: HA_TIMEOUTS });
  expect(lockAgeS + expiredS).toBe(SHORT_LOCK_S);
  expect(expiredS).toBeLessThanOrEqual(startedS);
  expect(startedS).toBeLessThan(resetS);
});

it('takes as long as the simulator with either master, and at most the planned time', () => {
  const shown = FIGURES.master.stills.map((moment) => secondsIn(frameOf(FIGURES.master, moment).result));
  for (const [at, victim] of ['other', 'master'].entries()) {
    const startedS = measureFailover(presets['pair-qdevice'], 1, victim).startedMs / 1000;
    expect(Math.abs(startedS + BOOT_SECONDS - shown[at])).toBeLessThanOrEqual(HA_TIMEOUTS.roundS);
  }
  expect(shown.map((seconds) => Math.ceil(seconds / 60))).toEqual([3, PLANNED_FAILOVER_MINUTES]);
});

it('loses what only PMX1 had when it returns, as the simulator does', () => {
  const snapshots = 'PMX1# zfs list -H -t snapshot -o name';
  const steps = playSession({
    start: 'pair-qdevice',
    stage: 'ha',
    lines: [
      'PMX1# zfs snapshot tank/vm-100-disk-0@unreplicated',
      snapshots,
      ...['@ fault power-off PMX1', '@ advance 5m', '@ fault power-on PMX1', '@ advance 35m'],
      snapshots,
    ],
  });
  expect([steps[1], steps.at(-1)].map(({ output }) => output.includes('@unreplicated'))).toEqual([
    true,
    false,
  ]);
  const figure = FIGURES.return;
  const ordersAt = (moment) => numbersIn(textsIn(frameOf(figure, moment)));
  expect(ordersAt(restAfter(figure))).toEqual([1, 1, 2, 2, 3, 4]);
  expect(ordersAt(restAfter(figure, 'on'))).toEqual([1, 1, 2, 2, 4, 4]);
});
