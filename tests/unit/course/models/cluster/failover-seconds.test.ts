import { expect, it } from 'vitest';
import { FAILOVER_SECONDS } from '#course/models/cluster/failover-seconds.ts';
import { startSeconds } from '#site/figures/worked/failover-plan.ts';
import { failoverRuns, medianS } from '../../../support/failover-runs.ts';

const STEP = 10;

it.each(['other', 'master'] as const)(
  'the failover times in the course match those that the simulator measures (%s)',
  (victim) => {
    expect(FAILOVER_SECONDS[victim]).toBe(Math.ceil(medianS(victim, 'startedS') / STEP) * STEP);
    const { earliest, latest } = startSeconds[victim];
    for (const { startedS } of failoverRuns.filter((run) => run.victim === victim)) {
      expect(startedS).toBeGreaterThanOrEqual(earliest);
      expect(startedS).toBeLessThanOrEqual(latest);
    }
  },
);
