/** The incidents of the practical part: which one is drawn, its steps, and when it is passed. */
import { textSeed } from '../../simulator/kernel/random.ts';
import type { TicketEntry } from '../drill/tickets.ts';
import { drillHelp } from '../record/drills.ts';
import { type LearnerRecord, readEntry } from '../record/record.ts';
import type { Attempt } from './attempt-schema.ts';
import { INCIDENT_MINUTES, INCIDENTS_TO_PASS } from './blueprint.ts';
import { startClock } from './clock.ts';

export type ExamIncident = NonNullable<NonNullable<Attempt['practical']>['incidents']>[number];

/** Reseating every cable and disk fixes these without a diagnosis, so the exam does not draw them. */
export const FIXED_BLINDLY: readonly string[] = ['service-down-2', 'reboot-2', 'redundancy-2'];

export const incidentsOf = ({ practical }: Attempt): readonly ExamIncident[] => practical?.incidents ?? [];

export const isIncidentPassed = ({ result }: ExamIncident) =>
  Boolean(result?.isSolved && result.isHarmless && result.isCauseRight);

export const passedIncidents = (attempt: Attempt) => incidentsOf(attempt).filter(isIncidentPassed);

export const hasIncidents = ({ version }: Attempt) => version > 1;

export const missingIncidents = (attempt: Attempt) =>
  hasIncidents(attempt) ? Math.max(0, INCIDENTS_TO_PASS - passedIncidents(attempt).length) : 0;

export function isLastIncidentFailed(attempt: Attempt): boolean {
  const last = incidentsOf(attempt).at(-1);
  return last?.result !== undefined && !isIncidentPassed(last);
}

/** Incidents follow a submitted build. One stays open until the learner leaves its debrief. */
export const openIncident = (attempt: Attempt) =>
  attempt.clock && attempt.practical?.result ? incidentsOf(attempt).at(-1) : undefined;

/** 0: never met, 1: begun, 2: solved or shown. */
function familiarity(record: LearnerRecord, drill: string): number {
  if (drillHelp(record, drill).solutions) return 2;
  return readEntry(record, 'help', drill) || readEntry(record, 'runs', `drill:${drill}`) ? 1 : 0;
}

/**
 * Draws the next incident, never from the ticket of a passed one. Prefers causes that this attempt has not drawn,
 * then those the learner knows least, then tickets that this attempt has not drawn. The attempt's seed breaks ties.
 */
export function drawIncident(
  attempt: Attempt,
  tickets: readonly TicketEntry[],
  record: LearnerRecord,
): ExamIncident | undefined {
  const drawn = incidentsOf(attempt).map(({ drill }) => drill);
  const passed = passedIncidents(attempt).map(({ drill }) => drill);
  const random = (label: string) => textSeed(`${label} ${drawn.length} ${attempt.seed}`) >>> 0;
  const [first] = tickets
    .filter(({ drills }) => !drills.some((drill) => passed.includes(drill)))
    .flatMap(({ drills }) =>
      drills
        .filter((drill) => !FIXED_BLINDLY.includes(drill))
        .map((drill) => ({ drill, isTicketDrawn: drills.some((one) => drawn.includes(one)) })),
    )
    .toSorted(
      (a, b) =>
        drawn.lastIndexOf(a.drill) - drawn.lastIndexOf(b.drill) ||
        familiarity(record, a.drill) - familiarity(record, b.drill) ||
        Number(a.isTicketDrawn) - Number(b.isTicketDrawn) ||
        random(a.drill) - random(b.drill),
    );
  return first && { drill: first.drill, variant: random('variant') };
}

function withIncidents(attempt: Attempt, incidents: readonly ExamIncident[]): Attempt {
  return attempt.practical ? { ...attempt, practical: { ...attempt.practical, incidents } } : attempt;
}

export function startIncident(attempt: Attempt, incident: ExamIncident, nowMs: number): Attempt {
  if (attempt.clock || !attempt.practical?.result || missingIncidents(attempt) === 0) return attempt;
  const clock = startClock(INCIDENT_MINUTES, nowMs);
  return { ...withIncidents(attempt, [...incidentsOf(attempt), incident]), clock };
}

function withOpenIncident(attempt: Attempt, change: (open: ExamIncident) => ExamIncident): Attempt {
  const open = openIncident(attempt);
  return open ? withIncidents(attempt, incidentsOf(attempt).with(-1, change(open))) : attempt;
}

/** Saves the run of an open ticket. With a verdict, it also closes the ticket, which is final. */
export const saveIncident = (attempt: Attempt, run: string, verdict?: ExamIncident['verdict']) =>
  withOpenIncident(attempt, (open) => (open.verdict ? open : { ...open, run, verdict }));

/** The incident keeps the revision that it was first shown in. */
export const withIncidentRevision = (attempt: Attempt, revision: number): Attempt =>
  withOpenIncident(attempt, (open) => ({ ...open, revision: open.revision ?? revision }));

/** Only the first answer counts. It is empty if the learner does not know. */
export function nameCause(attempt: Attempt, answer: string, cause: string, nowMs: number): Attempt {
  return withOpenIncident(attempt, (open) =>
    open.verdict && !open.result
      ? { ...open, result: { ...open.verdict, isCauseRight: answer === cause, answer, finishedAt: nowMs } }
      : open,
  );
}

/** Ends the debrief, and keeps only the result. */
export function leaveIncident(attempt: Attempt): Attempt {
  if (!openIncident(attempt)?.result) return attempt;
  const left = withOpenIncident(attempt, ({ drill, variant, result }) => ({ drill, variant, result }));
  return { ...left, clock: undefined };
}

/** Ends an open incident whose drill was removed from the course. It does not count unless it already has a result. */
export function withoutRemovedIncident(attempt: Attempt, tickets: readonly TicketEntry[]): Attempt {
  const open = openIncident(attempt);
  if (!open || tickets.some(({ drills }) => drills.includes(open.drill))) return attempt;
  if (open.result) return leaveIncident(attempt);
  return { ...withIncidents(attempt, incidentsOf(attempt).slice(0, -1)), clock: undefined };
}
