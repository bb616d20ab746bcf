/** The built-in exercises, for the build, the tools and the tests. Pages load them through `workbench/exercises.ts`. */

import { bindExercise } from '#course/exercise/bind.ts';
import type { Exercise, Values } from '#course/exercise/exercise.ts';
import { referencedId, referencedRevision, referencedSetup } from '#course/exercise/play.ts';
import { pickRevision } from '#course/exercise/revision.ts';
import { suggestion } from '#course/exercise/suggestion.ts';
import type { SetupLoader } from '#course/start/setup.ts';
import { FALLBACK_LANGUAGE, type Lang } from '#i18n/language.ts';
import { builtInCatalog } from './catalog.ts';
import { codeOf, compileSource } from './files.ts';

export const CATALOG = builtInCatalog();

export const labIds: readonly string[] = CATALOG.filter(({ kind }) => kind === 'lab').map(({ id }) => id);

async function bindBuiltIn(id: string, lang: Lang, values: Values, revision?: number): Promise<Exercise> {
  const entry = CATALOG.find((known) => known.id === id);
  if (!entry) throw new RangeError(`There is no exercise '${id}' in labs/.${suggestion(id, labIds)}`);
  const source = pickRevision(entry.revisions, revision)?.source;
  if (!source) throw new RangeError(`The lab '${id}' has no revision ${revision}.`);
  return bindExercise(compileSource(source, lang), await codeOf(source), values);
}

const loaded = new Map<string, Promise<Exercise>>();

/**
 * Loads a built-in exercise in one language, by default in its current revision.
 * @throws RangeError when there is no such exercise or revision.
 */
export function loadExercise(
  id: string,
  lang: Lang = FALLBACK_LANGUAGE,
  values: Values = {},
  revision?: number,
): Promise<Exercise> {
  if (Object.keys(values).length > 0) return bindBuiltIn(id, lang, values, revision);
  const key = JSON.stringify([id, lang, revision]);
  const exercise = loaded.get(key) ?? bindBuiltIn(id, lang, values, revision);
  loaded.set(key, exercise);
  return exercise;
}

/** Every revision of the labs without a cluster. */
export async function loadPaperLabs(lang: Lang): Promise<readonly Exercise[]> {
  const labs = CATALOG.filter(({ kind }) => kind === 'lab').flatMap(({ id, revisions }) =>
    revisions.map(({ revision }) => loadExercise(id, lang, {}, revision)),
  );
  return (await Promise.all(labs)).filter(({ start }) => !start);
}

export const loadSetup: SetupLoader = async (reference) =>
  referencedSetup(
    await loadExercise(referencedId(reference), undefined, {}, referencedRevision(reference)),
    reference,
  );

export { labName } from '#course/exercise/lab-name.ts';
