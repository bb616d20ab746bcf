/**
 * Helpers for troubleshooting drills: their URLs, the learner's saved attempts, and picking the next one. A ticket
 * describes a symptom and has one drill per possible cause. A case is a numbered variant of a drill.
 */
import { caseNumberOf, type DrillCase, parseCase } from '#course/drill/case-number.ts';
import type { TicketEntry } from '#course/drill/tickets.ts';
import { readEntry, type SavedProgress } from '#course/progress/saved-progress.ts';

export { casePath, DRILL_PART } from '../../ui/frame/case-path.ts';

/** The `result` of a saved attempt in which the learner has closed the ticket and reached the debrief. */
export const CLOSED_RESULT = 'closed';

export function attemptKey(drillId: string): string {
  return `drill:${drillId}`;
}

/** Returns the case that the learner has started for this ticket but not finished, if any. */
export function unfinishedCase(record: SavedProgress, ticket: TicketEntry): DrillCase | undefined {
  const attempt = ticket.drills
    .map((id) => readEntry(record, 'runs', attemptKey(id)))
    .find((fields) => fields !== undefined && fields.result !== CLOSED_RESULT);
  return parseCase([ticket], attempt?.case ?? '');
}

/**
 * Returns the unfinished case that work on this one could replace, because a drill keeps one attempt. It looks at the
 * whole ticket, so that the answer does not reveal whether two cases have the same cause.
 */
export function endangeredCase(
  record: SavedProgress,
  { ticket, drillId, number }: DrillCase,
): DrillCase | undefined {
  const isStored = readEntry(record, 'runs', attemptKey(drillId))?.case === String(number);
  return isStored ? undefined : unfinishedCase(record, ticket);
}

/** Picks a random case number. Prefers drills that the learner has never finished, then those not yet solved. */
export function drawCase(record: SavedProgress, tickets: readonly TicketEntry[]): number {
  const drillIds = tickets.flatMap(({ drills }) => drills);
  const pools = [
    drillIds.filter((id) => readEntry(record, 'drills', id) === undefined),
    drillIds.filter((id) => !readEntry(record, 'drills', id)?.isSolved),
  ];
  const pool = pools.find(({ length }) => length > 0) ?? drillIds;
  const draw = (count: number) => Math.floor(Math.random() * count);
  return caseNumberOf(tickets, pool[draw(pool.length)] ?? '', draw(1e6));
}
