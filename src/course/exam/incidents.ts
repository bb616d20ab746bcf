/** Draws the troubleshooting incidents of the exam's practical part, and tracks them from start to result. */
import { textSeed } from '#simulator/kernel/random.ts';
import type { TicketEntry } from '../drill/tickets.ts';
import { drillHelp } from '../progress/drills.ts';
import { readEntry, type SavedProgress } from '../progress/saved-progress.ts';
import type { Attempt } from './attempt-schema.ts';
import { INCIDENT_MINUTES, INCIDENTS_TO_PASS } from './blueprint.ts';
import { startClock } from './clock.ts';

export type ExamIncident = NonNullable<NonNullable<Attempt['practical']>['incidents']>[number];

/** The drills that the exam never draws, because reseating every cable and disk fixes them without a diagnosis. */
export const FIXED_BLINDLY: readonly string[] = ['service-down-2', 'reboot-2', 'redundancy-2'];

export const incidentsOf = ({ practical }: Attempt): readonly ExamIncident[] => practical?.incidents ?? [];

export const isIncidentPassed = ({ result }: ExamIncident) =>
  Boolean(result?.isSolved && result.isHarmless && result.isCauseRight);

export const passedIncidents = (attempt: Attempt) => incidentsOf(attempt).filter(isIncidentPassed);

/** Whether the attempt's version of the exam rules includes incidents. */
export const hasIncidents = ({ version }: Attempt) => version > 1;

/** Returns how many more incidents the learner must pass. */
export const missingIncidents = (attempt: Attempt) =>
  hasIncidents(attempt) ? Math.max(0, INCIDENTS_TO_PASS - passedIncidents(attempt).length) : 0;

export function isLastIncidentFailed(attempt: Attempt): boolean {
  const last = incidentsOf(attempt).at(-1);
  return last?.result !== undefined && !isIncidentPassed(last);
}

/**
 * Returns the incident in progress, if any. Incidents come after the submitted cluster build, and each stays open
 * until the learner leaves its debrief.
 */
export const currentIncident = (attempt: Attempt) =>
  attempt.clock && attempt.practical?.result ? incidentsOf(attempt).at(-1) : undefined;

/** Rates how well the learner knows a drill: 0 if never seen, 1 if begun, 2 if solved or its solution was shown. */
function familiarity(record: SavedProgress, drill: string): number {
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
  record: SavedProgress,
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
  const open = currentIncident(attempt);
  return open ? withIncidents(attempt, incidentsOf(attempt).with(-1, change(open))) : attempt;
}

/** Saves the run of an open ticket. With a verdict, it also closes the ticket, which is final. */
export const saveIncident = (attempt: Attempt, run: string, verdict?: ExamIncident['verdict']) =>
  withOpenIncident(attempt, (open) => (open.verdict ? open : { ...open, run, verdict }));

/** Records the exercise revision of the current incident, unless it already has one. */
export const withIncidentRevision = (attempt: Attempt, revision: number): Attempt =>
  withOpenIncident(attempt, (open) => ({ ...open, revision: open.revision ?? revision }));

/**
 * Records and grades the cause that the learner names. Only the first answer counts; an empty one means "I do not
 * know".
 */
export function nameCause(attempt: Attempt, answer: string, cause: string, nowMs: number): Attempt {
  return withOpenIncident(attempt, (open) =>
    open.verdict && !open.result
      ? { ...open, result: { ...open.verdict, isCauseRight: answer === cause, answer, finishedAt: nowMs } }
      : open,
  );
}

/** Ends the debrief, and keeps only the result. */
export function leaveIncident(attempt: Attempt): Attempt {
  if (!currentIncident(attempt)?.result) return attempt;
  const left = withOpenIncident(attempt, ({ drill, variant, result }) => ({ drill, variant, result }));
  return { ...left, clock: undefined };
}

/** Ends an open incident whose drill was removed from the course. It does not count unless it already has a result. */
export function withoutRemovedIncident(attempt: Attempt, tickets: readonly TicketEntry[]): Attempt {
  const open = currentIncident(attempt);
  if (!open || tickets.some(({ drills }) => drills.includes(open.drill))) return attempt;
  if (open.result) return leaveIncident(attempt);
  return { ...withIncidents(attempt, incidentsOf(attempt).slice(0, -1)), clock: undefined };
}
