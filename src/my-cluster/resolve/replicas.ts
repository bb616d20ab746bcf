/** A guest's replicas, and how current they are. */

import { type Replica, SCHEDULE } from '../inventory.ts';
import { addNote } from '../parse/context.ts';
import type { Paste, PastedJob, PastedSync } from '../parse/paste.ts';
import { isRecurring, longestGap } from '../report/schedule-gap.ts';
import { clamp } from './names.ts';
import type { Nodes } from './nodes.ts';

export const DEFAULT_SCHEDULE = '*/15';

/**
 * Tolerance before a replica counts as overdue: jobs run one after the other, and the pasted commands did not run at
 * the same moment.
 */
const SLACK_S = 15 * 60;
const DAY_S = 86_400;
/** The replication interval assumed when the pasted output does not show the schedule. */
const WEEK_S = 7 * DAY_S;

function scheduleOf(paste: Paste, { schedule, isConfigured, line }: PastedJob) {
  if (schedule === undefined)
    return { schedule: DEFAULT_SCHEDULE, isScheduleAssumed: !isConfigured || undefined };
  const recurs = SCHEDULE.test(schedule) ? isRecurring(schedule, paste.settings.date) : undefined;
  if (recurs === false) paste.flaws.push({ kind: 'state', line, text: `schedule ${schedule}` });
  if (recurs !== undefined) return { schedule };
  addNote(paste, { code: 'badSchedule', line, values: { schedule: schedule.slice(0, 80) } });
  return { schedule: DEFAULT_SCHEDULE, isScheduleAssumed: true };
}

/**
 * Returns the time from the pasted timestamp nearest to the job's status line. Timestamps of the same node are
 * preferred, because nodes can be in different time zones.
 */
function clockAt({ clocks }: Paste, { line, host }: PastedSync): number | undefined {
  const own = clocks.filter((clock) => clock.host === host);
  const distance = (clock: { line: number }) => Math.abs(clock.line - line);
  return (own.length > 0 ? own : clocks).toSorted((one, other) => distance(one) - distance(other))[0]
    ?.seconds;
}

function stateOf(
  paste: Paste,
  { isDisabled, sync }: PastedJob,
  gapS: number,
): Pick<Replica, 'state' | 'ageS' | 'isEmpty' | 'hasFailed'> {
  if (!sync) return { state: isDisabled ? 'disabled' : undefined };
  const { lastS, nextS, durationS = 0, isFailing } = sync;
  // NextSync is shown only while it is in the future.
  const epochS = sync.isEpoch ? paste.settings.epochS : undefined;
  const nowS = Math.min(epochS ?? clockAt(paste, sync) ?? Infinity, nextS ?? Infinity);
  const ageS =
    lastS === undefined || nowS === Infinity ? undefined : clamp(Math.round(nowS - lastS), 0, 2 ** 32);
  const isEmpty = lastS === undefined || undefined;
  if (isDisabled) return { state: 'disabled', ageS, isEmpty, hasFailed: isFailing || undefined };
  if (isFailing) return { state: 'failing', ageS, isEmpty };
  if (lastS === undefined) return { state: 'neverRun' };
  if (ageS === undefined) return {};
  // With a wall clock in an unknown time zone, only a very old replica can be recognised as overdue.
  if (sync.isEpoch && epochS === undefined) return ageS > gapS + DAY_S ? { state: 'overdue', ageS } : {};
  return { state: ageS > gapS + 2 * durationS + SLACK_S ? 'overdue' : 'ok', ageS };
}

export function replicasOf(paste: Paste, nodes: Nodes, home: string, jobs: readonly PastedJob[]): Replica[] {
  const replicas = new Map<string, Replica>();
  for (const job of jobs) {
    // After a migration to its target, a job runs in the other direction.
    const target = nodes.find(job.target);
    const node = target === home ? nodes.find(job.source) : target;
    if (node === undefined || node === home) continue;
    const timing = scheduleOf(paste, job);
    const gapS = (timing.isScheduleAssumed || !job.sync ? undefined : longestGap(timing.schedule)) ?? WEEK_S;
    const id = /^\d{3,9}-\d{1,9}$/.test(job.id) ? job.id : undefined;
    replicas.set(node, { node, job: id, ...timing, ...stateOf(paste, job, gapS) });
  }
  return [...replicas.values()];
}
