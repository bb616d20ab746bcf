/**
 * Loads the incident (the playable exercise) for a drill case. A case is a troubleshooting ticket with one of its
 * possible causes and a random seed.
 */
import type { DrillCase } from '#course/drill/case-number.ts';
import { type Incident, incidentOf } from '#course/drill/incident.ts';
import { revisionIn } from '#course/exercise/revision.ts';
import { readEntry, type SavedProgress } from '#course/progress/saved-progress.ts';
import type { Lang } from '#i18n/language.ts';
import { loadExerciseModule, playableRevision } from '../../workbench/exercises.ts';
import { attemptKey } from './cases.ts';

export async function loadIncident(
  { ticket, cause, seed }: DrillCase,
  lang: Lang,
  revision?: number,
): Promise<Incident> {
  return incidentOf(await loadExerciseModule(ticket.id, lang, revision), cause, seed);
}

/**
 * Loads the incident in the revision of the learner's saved attempt, if there is one and the course still has that
 * revision.
 */
export function loadIncidentForAttempt(
  drillCase: DrillCase,
  lang: Lang,
  record: SavedProgress,
): Promise<Incident> {
  const saved = readEntry(record, 'runs', attemptKey(drillCase.drillId));
  const wanted = saved?.case === String(drillCase.number) ? revisionIn(saved) : undefined;
  return loadIncident(drillCase, lang, playableRevision(drillCase.ticket.id, wanted));
}
