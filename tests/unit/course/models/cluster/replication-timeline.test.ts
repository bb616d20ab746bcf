import { describe, expect, it } from 'vitest';
import { lossAt, replicaAge, replicationRuns } from '#course/models/cluster/replication-timeline.ts';
import { localJobs } from '#simulator/replication/due.ts';
import { startPair, wait } from '../../../simulator/guests-on-zfs.ts';
import { openShell } from '../../../support/shell.ts';

const HOUR_S = 3600;
/** Every five minutes, 20 s for each run. */
const job = { intervalMin: 5, writeMbPerS: 7.5, failedRuns: 0, failingFromS: 600 };

describe('the replication timeline', () => {
  it('loses half an interval and a transfer on average, and a whole one at worst', () => {
    const { meanS, worstS } = replicaAge(replicationRuns(job, HOUR_S + 20), HOUR_S + 20);
    expect([meanS, worstS]).toEqual([170, 320]);
  });

  it('counts a run only once it has ended', () => {
    const runs = replicationRuns(job, HOUR_S);
    expect(lossAt(runs, 619)).toMatchObject({ lostS: 319, isMidRun: true });
    expect(lossAt(runs, 620)).toMatchObject({ lostS: 20, isMidRun: false });
  });

  it('loses everything since the start of the last success when runs fail', () => {
    const runs = replicationRuns({ ...job, failedRuns: 3 }, HOUR_S);
    expect(lossAt(runs, 28 * 60)).toMatchObject({ lastSyncS: 300, lostS: 23 * 60, failCount: 3 });
    expect(lossAt(runs, 41 * 60).lostS).toBe(36 * 60);
    expect(lossAt(runs, 44 * 60)).toMatchObject({ lostS: 4 * 60, failCount: 0 });
  });

  it('never starts a run before the previous one has ended', () => {
    const runs = replicationRuns({ ...job, intervalMin: 1, writeMbPerS: 150 }, HOUR_S).slice(1);
    expect(runs.slice(0, 3).map(({ startS, endS }) => [startS, endS])).toEqual([
      [0, 74],
      [120, 266],
      [300, 518],
    ]);
  });

  it('retries at the same times as the simulated scheduler', () => {
    const simulation = startPair();
    const state = () => localJobs(simulation.world, 'PMX1')[0]?.state;
    openShell(simulation).type('PMX1', "pvesr create-local-job 100-0 PMX2 --schedule '*/5'", 3000);
    wait(simulation, 7);
    const zeroS = state()?.last_sync ?? 0;
    openShell(simulation).type('PMX2', 'zfs set quota=$(zfs get -Hpo value used tank) tank', 3000);
    const tries = new Map<number, number | undefined>();
    for (let minute = 0; minute < 76; minute++) {
      tries.set(Math.floor(((state()?.last_try ?? 0) - zeroS) / 60), state()?.fail_count);
      if (state()?.fail_count === 4) openShell(simulation).type('PMX2', 'zfs set quota=none tank', 3000);
      wait(simulation, 1);
    }
    const runs = replicationRuns({ ...job, writeMbPerS: 0, failedRuns: 4, failingFromS: 1 }, 71 * 60).slice(
      1,
    );
    expect([...tries].slice(0, 7)).toEqual(runs.map(({ startS, failCount }) => [startS / 60, failCount]));
  });
});
