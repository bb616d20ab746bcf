/** Helpers for drill cases: their URLs, their attempts in the learner record, and drawing the next one. */
import { caseNumberOf, type DrillCase, parseCase } from '../../../course/drill/case-number.ts';
import type { TicketEntry } from '../../../course/drill/tickets.ts';
import { type LearnerRecord, readEntry } from '../../../course/record/record.ts';

export { casePath, DRILL_PART } from '../../ui/frame/case-path.ts';

/** The `result` of a saved attempt that has reached its debrief. */
export const CLOSED = 'closed';

export function attemptKey(drillId: string): string {
  return `drill:${drillId}`;
}

/** Returns the case of an unfinished attempt at one of this ticket's drills, if any. */
export function unfinishedCase(record: LearnerRecord, ticket: TicketEntry): DrillCase | undefined {
  const attempt = ticket.drills
    .map((id) => readEntry(record, 'runs', attemptKey(id)))
    .find((fields) => fields !== undefined && fields.result !== CLOSED);
  return parseCase([ticket], attempt?.case ?? '');
}

/** Draws a new case number. Prefers drills that were never finished, then those that are unsolved. */
export function drawCase(record: LearnerRecord, tickets: readonly TicketEntry[]): number {
  const drillIds = tickets.flatMap(({ drills }) => drills);
  const pools = [
    drillIds.filter((id) => readEntry(record, 'drills', id) === undefined),
    drillIds.filter((id) => !readEntry(record, 'drills', id)?.isSolved),
  ];
  const pool = pools.find(({ length }) => length > 0) ?? drillIds;
  const draw = (count: number) => Math.floor(Math.random() * count);
  return caseNumberOf(tickets, pool[draw(pool.length)] ?? '', draw(1e6));
}
