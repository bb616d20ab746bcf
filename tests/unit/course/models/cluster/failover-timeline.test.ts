import { describe, expect, it } from 'vitest';
import { failoverTimes } from '#course/models/cluster/failover-timeline.ts';
import { clusterSubsystems } from '#simulator/cluster.ts';
import { masterOf } from '#simulator/experiments/failover.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import { createWorld } from '#simulator/scenario.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { HA_TIMEOUTS, startSeconds } from '#site/figures/worked/failover-plan.ts';

/** Fails the node of an HA guest in the full simulator, and reads the times from the events. */
function fullRun(node: string, seed: number, atMs: number, isIsolated: boolean) {
  const spec = presets['pair-qdevice'];
  const pveFiles = {
    ...spec.pveFiles,
    [`nodes/${node}/qemu-server/100.conf`]: 'memory: 2048\n',
    'ha/resources.cfg': 'vm: 100\n\tstate started\n\n',
  };
  const world = createWorld({ ...spec, runningForMs: 240_000, pveFiles }, seed);
  const engine = createEngine(
    world,
    clusterSubsystems.map((create) => create()),
  );
  engine.runUntil(atMs);
  const ageS = (daemon: 'crm' | 'lrm') =>
    (atMs - (world.ha.hosts[node]?.watchdogs[daemon]?.fedAtMs ?? Number.NaN)) / 1000;
  const outage = {
    lockAgeS: ageS('lrm'),
    masterLockAgeS: masterOf(world) === node ? ageS('crm') : undefined,
  };
  const masterAgeS =
    (atMs - (world.ha.hosts[masterOf(world) ?? '']?.watchdogs.crm?.fedAtMs ?? Number.NaN)) / 1000;
  const faults = isIsolated
    ? ['eno1', 'eno2', 'eno3'].map((nic) => ({ kind: 'unplug', host: node, nic }) as const)
    : [{ kind: 'power-off', host: node } as const];
  for (const fault of faults) engine.apply({ kind: 'hardware.fault', fault });
  engine.runUntil(atMs + 220_000);
  const secondsTo = (text: string) => {
    const found = world.events.find((event) => event.atMs >= atMs && JSON.stringify(event).includes(text));
    return ((found?.atMs ?? Number.NaN) - atMs) / 1000;
  };
  return {
    outage,
    masterAgeS,
    endedS: secondsTo('"guests.ended"'),
    fenceS: secondsTo('"fence-try"'),
    recoveryS: secondsTo('"fence-acknowledged"'),
    startedS: secondsTo('"guests.started"'),
  };
}

describe('the failover timeline', () => {
  const cases = [1, 2, 3, 4, 5, 6].flatMap((seed) =>
    ['PMX1', 'PMX2'].map((node) => [node, seed, seed * 1700, seed % 3 !== 0] as const),
  );

  it.each(cases)(
    'agrees with a full run: %s, seed %i, at %i ms, isolated: %s',
    (node, seed, atMs, isIsolated) => {
      const run = fullRun(node, seed, atMs, isIsolated);
      const times = failoverTimes(HA_TIMEOUTS, run.outage);
      expect(run.endedS).toBeCloseTo(isIsolated ? times.resetS : 0, 1);
      // Near a round, the fraction of a second decides whether the manager lock is free one idle round earlier.
      const slackS = run.outage.masterLockAgeS === undefined ? 1 : 5.5;
      // The fence delay counts from the last CRM round. If that was a whole round ago, fencing begins a round earlier.
      const earlyS =
        run.outage.masterLockAgeS === undefined && run.masterAgeS > HA_TIMEOUTS.roundS - 0.5
          ? HA_TIMEOUTS.roundS
          : 0;
      expect(Math.abs(run.fenceS - times.fenceS + earlyS)).toBeLessThan(slackS);
      expect(Math.abs(run.recoveryS - times.recoveryS)).toBeLessThan(slackS);
      // The model takes the middle of the LRM's idle round.
      expect(Math.abs(run.startedS - run.recoveryS - (times.startedS - times.recoveryS))).toBeLessThan(3.5);
    },
  );

  it.each([0, 1, 2, 3, 4, 5, 6, 7, 8, 9])(
    'stays within the times of the lessons for a lock of age %i s',
    (age) => {
      for (const victim of ['other', 'master'] as const) {
        const masterLockAgeS = victim === 'master' ? age : undefined;
        const { resetS, startedS } = failoverTimes(HA_TIMEOUTS, { lockAgeS: age, masterLockAgeS });
        expect(resetS).toBe(70 - age);
        expect(startedS).toBeGreaterThanOrEqual(startSeconds[victim].earliest);
        expect(startedS).toBeLessThanOrEqual(startSeconds[victim].latest);
        expect(startedS - resetS).toBeGreaterThanOrEqual(50);
      }
    },
  );
});
