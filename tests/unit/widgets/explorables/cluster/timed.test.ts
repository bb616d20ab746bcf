import { describe, expect, it } from 'vitest';
import { planMigration } from '#course/models/cluster/migration-plan.ts';
import { precopy } from '#simulator/migration/memory.ts';
import { BOOT_SECONDS, HA_TIMEOUTS } from '#site/figures/worked/failover-plan.ts';
import { failoverTimelineOf } from '#widgets/explorables/cluster/failover/model.ts';
import { codecFor, presetsFor } from '#widgets/explorables/cluster/failover/settings.ts';
import { migrationStateAt, planOf, positionAt } from '#widgets/explorables/cluster/migration/model.ts';
import * as migration from '#widgets/explorables/cluster/migration/settings.ts';
import { simulateHour } from '#widgets/explorables/cluster/replication/model.ts';
import * as replication from '#widgets/explorables/cluster/replication/settings.ts';
import { describeLoss } from '#widgets/explorables/cluster/replication/texts.ts';

const GIB = 2 ** 30;
const fencing = { topic: 'fencing', timeouts: HA_TIMEOUTS, bootS: BOOT_SECONDS } as const;
const mttr = { ...fencing, topic: 'mttr' } as const;

describe('the migration explorer', () => {
  it.each([false, true])('gives the worked example (throttling: %s)', (isThrottled) => {
    const plan = planMigration({ ramGiB: 16, bandwidthGiBPerS: 1, dirtyGiBPerS: 0.2 }, isThrottled);
    expect(plan.rounds).toHaveLength(4);
    expect(plan.copyS).toBeCloseTo(19.97, 2);
    expect(plan.pauseS).toBeCloseTo(0.026, 3);
  });

  it('throttles as the simulator does', () => {
    const plan = planMigration({ ramGiB: 4, bandwidthGiBPerS: 0.25, dirtyGiBPerS: 0.5 }, true);
    const run = precopy(4 * GIB, 0.5 * GIB, 0.25 * GIB);
    expect(plan.rounds.map(({ throttle }) => throttle)).toEqual(run.rounds.map(({ throttle }) => throttle));
    expect(plan.copyS).toBeCloseTo(run.copyMs / 1000, 1);
  });

  it('ends within the pause limit unless an unthrottled guest outruns the network', () => {
    for (const network of migration.RANGES.network)
      for (const dirty of migration.RANGES.dirty)
        for (const throttle of [0, 1]) {
          const { pauseS } = planOf({ ram: 128, network, dirty, throttle, at: 0 });
          if (!throttle && dirty * GIB * 8 >= network * 1e9) expect(pauseS).toBeUndefined();
          else expect(pauseS).toBeLessThanOrEqual(0.1);
        }
  });

  it('draws as many dirty pages as the next round sends, and a complete target at the end', () => {
    const plan = planMigration({ ramGiB: 16, bandwidthGiBPerS: 1, dirtyGiBPerS: 0.5 }, false);
    const share = (position: number, state: string) => {
      const { target } = migrationStateAt(plan, 16, position);
      return target.filter((page) => page === state).length / target.length;
    };
    expect(share(0, 'missing')).toBe(1);
    expect(share(positionAt(plan, 16), 'dirty')).toBeCloseTo(0.5, 1);
    expect(migrationStateAt(plan, 16, 95).phase).toBe('pause');
    expect(share(100, 'current')).toBe(1);
  });
});

describe('the failover explorer', () => {
  const presets = presetsFor(fencing);

  it.each([
    ['isolated', 70],
    ['master', 125],
    ['shortLock', -30],
    ['longWatchdog', -40],
  ] as const)('%s leaves a margin of %i s', (name, marginS) => {
    const story = failoverTimelineOf(fencing, presets[name]);
    expect(story.marginS).toBe(marginS);
    // A preset with two copies opens at a moment at which both run.
    expect(story.startedS <= presets[name].at && presets[name].at < story.resetS).toBe(marginS < 0);
  });

  it('adds the boot to the downtime', () => {
    expect(failoverTimelineOf(mttr, presets.powerCut).answeredS).toBe(175);
    expect(failoverTimelineOf(mttr, presets.fastBoot).answeredS).toBe(145);
  });
});

it('the replication explorer shows the loss of the lesson’s opening example', () => {
  expect(describeLoss('en', simulateHour(replication.PRESETS.failing))).toMatch(
    /^3 replication runs have failed.*08:05:00, so the last 36\smin /,
  );
});

describe('links', () => {
  it('round-trip the presets', () => {
    const codec = codecFor(fencing);
    for (const one of Object.values(migration.PRESETS))
      expect(migration.codec.decode(migration.codec.encode(one))).toEqual(one);
    for (const one of Object.values(replication.PRESETS))
      expect(replication.codec.decode(replication.codec.encode(one))).toEqual(one);
    const { shortLock } = presetsFor(fencing);
    expect(codec.decode(codec.encode(shortLock))).toEqual(shortLock);
  });

  it.each(['', 'x', '-10', '15', '3610', 'NaN', 'Infinity'])(
    'with the crash at "%s" are damaged',
    (crash) => {
      expect(replication.codec.decode({ crash })).toBeNull();
    },
  );

  it('cannot set what the page has no control for', () => {
    expect(codecFor(mttr).decode({ watchdog: '180' })).toBeNull();
    expect(migration.codec.decode({ network: '0' })).toBeNull();
  });
});
