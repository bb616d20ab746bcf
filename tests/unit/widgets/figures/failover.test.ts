/** The failover figures beside the full simulator. */
import { describe, expect, it } from 'vitest';
import { PLANNED_FAILOVER_MINUTES } from '#course/models/cluster/failover-seconds.ts';
import { masterOf, measureFailover } from '#simulator/experiments/failover.ts';
import { isQuorate } from '#simulator/quorum/views.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { BOOT_SECONDS, HA_TIMEOUTS } from '#site/figures/worked/failover-plan.ts';
import { FIGURES } from '#widgets/figures/failover/FailoverFigures.tsx';
import { MASTER } from '#widgets/figures/failover/master.tsx';
import { frameOf, stopsFrom, textsIn, withAction } from './frames.ts';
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

describe('the figure on the length of the lock', () => {
  const figure = FIGURES.timers;
  const withLock = (value) => frameOf(figure, { time: 0, actions: [{ name: 'lock', at: 0, value }] });
  const [{ values }] = withLock(HA_TIMEOUTS.lockS).sliders;

  it('has its limit at the time of the watchdog', () => {
    const claiming = (pattern) => values.filter((value) => pattern.test(withLock(value).result));
    expect(claiming(/never runs on both/)).toEqual([80, 90, 100, 110, HA_TIMEOUTS.lockS]);
    expect(claiming(/the limit/)).toEqual([HA_TIMEOUTS.watchdogS]);
    expect(claiming(/still runs on PMX1/)).toEqual([60]);
    expect(claiming(/^The shop runs twice/)).toEqual([20, 30, 40, 50]);
  });

  it.each(values)('draws what it says about a lock of %d s', (value) => {
    const frame = withLock(value);
    const texts = textsIn(frame);
    expect(texts.includes('reset')).toBe(value >= HA_TIMEOUTS.watchdogS);
    expect(texts.includes('runs twice')).toBe(frame.result === 'The shop runs twice.');
  });

  it('opens with the failover of the figure on the phases, and saves what the lock is shortened by', () => {
    const realS = secondsIn(frameOf(FIGURES.phases, FIGURES.phases.stills.at(-1)).result);
    expect(secondsIn(frameOf(figure, { time: 0, actions: [] }).result)).toBe(realS);
    expect(secondsIn(withLock(90).result)).toBe(realS - 30);
  });
});

it.each([
  [
    'phases',
    [/loses power/, /notices/, /PMX2 waits/, /starts the shop from its replica/, /open again.*about 4\smin/],
  ],
  ['timers', [/never runs on both.*safety margin of 50\ss/, /^The shop runs twice/]],
])('keeps the meaning of the released states of the view %s', (view, meanings) => {
  const figure = FIGURES[view];
  for (const [at, meaning] of meanings.entries()) {
    const { result, detail } = frameOf(figure, (figure.states ?? figure.stills)[at]);
    expect(`${result} ${detail}`).toMatch(meaning);
  }
});

it('takes as long as the simulator with either master, and at most the planned time', () => {
  const shown = MASTER.stills.map((moment) => secondsIn(frameOf(MASTER, moment).result));
  for (const [at, victim] of ['other', 'master'].entries()) {
    const startedS = measureFailover(presets['pair-qdevice'], 1, victim).startedMs / 1000;
    expect(Math.abs(startedS + BOOT_SECONDS - shown[at])).toBeLessThanOrEqual(HA_TIMEOUTS.roundS);
  }
  expect(shown.map((seconds) => Math.ceil(seconds / 60))).toEqual([3, PLANNED_FAILOVER_MINUTES]);
});
