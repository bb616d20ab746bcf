/** Loads a built-in exercise on a page, in one language. Import this file lazily, because it pulls in the checks. */
import loaders from 'virtual:exercises';
import { bindCheckedExercise } from '#course/exercise/bind.ts';
import type { CompiledExercise } from '#course/exercise/compile.ts';
import type { Exercise, ExerciseCode, Values } from '#course/exercise/exercise.ts';
import { referencedId, referencedRevision, referencedSetup } from '#course/exercise/play.ts';
import { pickRevision } from '#course/exercise/revision.ts';
import type { ScriptLine } from '#course/script/script.ts';
import type { StepsReference } from '#course/start/start.ts';
import type { Lang } from '#i18n/language.ts';
import { importWithRetry } from '../ui/frame/import-with-retry.ts';

export interface ExerciseModule {
  readonly compiled: CompiledExercise;
  readonly code: ExerciseCode;
}

const revisionsOf = (id: string): typeof loaders => loaders.filter((loader) => loader.id === id);

/**
 * Returns the revision of an exercise in which to resume an attempt: `wanted` if it exists, otherwise the current
 * one.
 */
export function playableRevision(id: string, wanted: number | undefined): number | undefined {
  return (pickRevision(revisionsOf(id), wanted) ?? pickRevision(revisionsOf(id)))?.revision;
}

/**
 * Downloads an exercise's module in the given revision, by default the current one.
 * @throws RangeError when there is no such exercise with a cluster, or no such revision.
 */
export async function loadExerciseModule(id: string, lang: Lang, revision?: number): Promise<ExerciseModule> {
  const revisions = revisionsOf(id);
  if (revisions.length === 0) throw new RangeError(`There is no cluster lab '${id}'.`);
  const load = pickRevision(revisions, revision)?.load[lang];
  if (!load) throw new RangeError(`The lab '${id}' has no revision ${revision}.`);
  return (await importWithRetry(load)).default as ExerciseModule;
}

export async function loadExercise(
  id: string,
  lang: Lang,
  values: Values = {},
  revision?: number,
): Promise<Exercise> {
  const { compiled, code } = await loadExerciseModule(id, lang, revision);
  return bindCheckedExercise(compiled, code, values);
}

/** Loads the referenced exercise and returns the script that sets a cluster up as `reference` specifies. */
export async function loadSetup(reference: StepsReference, lang: Lang): Promise<readonly ScriptLine[]> {
  return referencedSetup(
    await loadExercise(referencedId(reference), lang, {}, referencedRevision(reference)),
    reference,
  );
}
