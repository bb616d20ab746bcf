/**
 * Defines the exam's practical part: its tasks, their seeded values and the pass rules. It does not depend on the
 * simulator.
 */
import { textSeed } from '#simulator/kernel/random.ts';
import type { FailoverTimes } from '../exercise/facts/failovers.ts';
import type { Measurement } from '../progress/sections.ts';
import type { Start } from '../start/start.ts';

export const EXAM_ID = 'exam';

/** The steps of `labs/exam` that count in a stored result. */
export const TASKS = [
  'cluster',
  'qdevice',
  'pools',
  'storage',
  'vm',
  'replication',
  'ha',
  'failover',
  'master-failover',
  'rescue',
] as const;

export const TASKS_TO_PASS = 8;

/** Tolerance, in seconds, for each figure that the learner reports about the latest failover. */
export const TOLERANCE_S = { downtimeS: 5, lostS: 2 } as const;
export const REPORTS = ['downtimeS', 'lostS'] as const;
/** The failover measurements as the learner typed them. */
export type Reports = Readonly<Record<keyof Measurement, string>>;

/** The names that the learner must use, and the replication interval in minutes. */
export type Assignment = Readonly<Record<'cluster' | 'pool' | 'storage' | 'vmid', string>> & {
  readonly minutes: number;
};

export function assignmentOf(seed: number): Assignment {
  const pick = <T>(label: string, values: readonly [T, ...T[]]) =>
    values[(textSeed(`${label} ${seed}`) >>> 0) % values.length] ?? values[0];
  return {
    cluster: pick('cluster', ['office', 'branch', 'factory', 'campus']),
    pool: pick('pool', ['data', 'fast', 'store', 'flash']),
    storage: pick('storage', ['guests', 'vmstore', 'vmdisks', 'zfsdata']),
    vmid: pick('vmid', ['110', '120', '205', '310', '420']),
    minutes: pick('minutes', [2, 3, 5]),
  };
}

/**
 * The likely reasons for a wrong measurement. `withoutBoot` omits the guest's boot time, `interval` gives the
 * replication interval as the data loss, `wholeGap` adds downtime and data loss, and `swapped` confuses the two.
 */
export const MISTAKES = [
  'noDuration',
  'timestamp',
  'withoutBoot',
  'interval',
  'wholeGap',
  'earlierFailover',
  'swapped',
  'tooHigh',
  'tooLow',
  'noFailover',
] as const;
export type Mistake = (typeof MISTAKES)[number];

export interface PracticalResult {
  readonly finishedAt: number;
  readonly met: readonly string[];
  /** The actual downtime and data loss of the latest failover. Undefined if there was none. */
  readonly measured?: Measurement | undefined;
  readonly isRight: Readonly<Record<keyof Measurement, boolean>>;
  /** The timestamps of that failover. Results stored by version 0.2.0 have neither `times` nor `mistakes`. */
  readonly times?: FailoverTimes | undefined;
  readonly mistakes?: Readonly<Partial<Record<keyof Measurement, string | undefined>>> | undefined;
}

export const areReportsRight = ({ isRight }: PracticalResult) => REPORTS.every((report) => isRight[report]);

export const metTasks = ({ met }: PracticalResult) => TASKS.filter((task) => met.includes(task));

export function isPracticalPassed(result: PracticalResult | undefined): boolean {
  if (!result) return false;
  return metTasks(result).length >= TASKS_TO_PASS && areReportsRight(result);
}

/** Merges the result of a repeat with the earlier one, so that tasks and measurements that were passed stay passed. */
export function mergeWithEarlierResult(result: PracticalResult, earlier: PracticalResult): PracticalResult {
  const met = TASKS.filter((task) => result.met.includes(task) || earlier.met.includes(task));
  const kept = REPORTS.filter((report) => earlier.isRight[report]);
  if (!earlier.measured || kept.length === 0) return { ...result, met };
  const measured = { ...(result.measured ?? earlier.measured) };
  const isRight = { ...result.isRight };
  const mistakes = result.measured
    ? { ...result.mistakes }
    : { downtimeS: 'noFailover', lostS: 'noFailover' };
  for (const report of kept) {
    measured[report] = earlier.measured[report];
    isRight[report] = true;
    mistakes[report] = undefined;
  }
  return { ...result, met, measured, isRight, mistakes };
}

/** The version of Proxmox VE that the practical part simulates. */
const EXAM_RELEASE = '9.2';

/** The version on the certificate. Attempts do not store their release, and earlier ones ran on 9.1. */
export const EXAM_MAJOR_VERSION = Number.parseInt(EXAM_RELEASE, 10);

/** Returns the Start of the practical part: two standalone nodes and a Debian host. */
export const practicalStart = (seed: number): Start => ({
  cluster: 'empty-pair',
  release: EXAM_RELEASE,
  seed: (seed % 1000) + 1,
  isExam: true,
});
