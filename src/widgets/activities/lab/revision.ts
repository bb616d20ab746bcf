/**
 * Selects the revision of a lab on its own page: a saved run continues in the revision that it began in, and a new
 * run gets the current one.
 */
import type { Exercise } from '#course/exercise/exercise.ts';
import { revisionIn } from '#course/exercise/revision.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { loadExercise, playableRevision } from '../../workbench/exercises.ts';

export const isEarlierRevision = ({ id, revision }: Exercise): boolean =>
  revision !== playableRevision(id, undefined);

/** Loads the revision of the exercise that a run's saved `fields` need; undefined if that is the one already loaded. */
export function loadOtherRevision(
  { id, lang, revision }: Exercise,
  fields: Fields | undefined,
): Promise<Exercise> | undefined {
  const wanted = playableRevision(id, fields && revisionIn(fields));
  return wanted === revision ? undefined : loadExercise(id, lang, {}, wanted);
}
