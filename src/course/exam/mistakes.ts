/** Finds the likely reason for a wrong measurement by comparing it with what a known mistake would give. */

import type { Failover } from '../exercise/facts/failovers.ts';
import type { Measurement } from '../progress/sections.ts';
import { gradeNumber, isTooHigh } from '../quiz/grade-number.ts';
import { type Mistake, TOLERANCE_S } from './tasks.ts';

type Report = keyof Measurement;

/** The largest plausible duration. A larger answer is taken for a Unix timestamp. */
const LONGEST_DURATION_S = 1e9;

export function isWithinTolerance(typed: string, report: Report, value: number): boolean {
  return gradeNumber(typed, { value, tolerance: TOLERANCE_S[report], unit: 's' }, 'en') === 'right';
}

interface Evidence {
  readonly failover: Failover;
  readonly earlier: readonly Failover[];
  readonly intervalS: number;
}

function wrongValues(report: Report, { failover, earlier, intervalS }: Evidence): [Mistake, number][] {
  const { downtimeS, lostS, times } = failover;
  const isDowntime = report === 'downtimeS';
  return [
    isDowntime ? ['withoutBoot', times.startedS - times.cutS] : ['interval', intervalS],
    ['wholeGap', downtimeS + lostS],
    ...earlier.map((one): [Mistake, number] => ['earlierFailover', one[report]]),
    ['swapped', isDowntime ? lostS : downtimeS],
  ];
}

export function likelyMistake(typed: string, report: Report, evidence: Evidence): Mistake {
  const expected = { value: evidence.failover[report], tolerance: 0, unit: 's' } as const;
  if (gradeNumber(typed, expected, 'en') !== 'wrong') return 'noDuration';
  if (isTooHigh(typed, { ...expected, value: LONGEST_DURATION_S }, 'en')) return 'timestamp';
  const known = wrongValues(report, evidence).find(([, value]) => isWithinTolerance(typed, report, value));
  return known?.[0] ?? (isTooHigh(typed, expected, 'en') ? 'tooHigh' : 'tooLow');
}
