/** The built-in exercises, for the build, the tools and the tests. Pages load them through `workbench/exercises.ts`. */
import { FALLBACK_LANGUAGE, type Lang } from '../src/availability/notation/language.ts';
import { adaptLab } from '../src/compat/labs/adapter.ts';
import { bindExercise } from '../src/course/exercise/bind.ts';
import type { Exercise, Values } from '../src/course/exercise/exercise.ts';
import { referencedId, referencedSetup } from '../src/course/exercise/play.ts';
import { suggestion } from '../src/course/exercise/suggestion.ts';
import type { SetupLoader } from '../src/course/start/setup.ts';
import { readCatalog } from './catalog.ts';
import { codeOf, compileSource } from './files.ts';

export const CATALOG = readCatalog();

export const labIds: readonly string[] = CATALOG.filter(({ kind }) => kind === 'lab').map(({ id }) => id);

/** @throws RangeError when there is no such exercise. */
export async function loadExercise(
  id: string,
  lang: Lang = FALLBACK_LANGUAGE,
  values: Values = {},
): Promise<Exercise> {
  const entry = CATALOG.find((known) => known.id === id);
  if (!entry) throw new RangeError(`There is no exercise '${id}' in labs/.${suggestion(id, labIds)}`);
  const { source, folder, lesson } = entry;
  if (source) return bindExercise(compileSource(source, lang), await codeOf(source), values);
  return adaptLab((await import(`./${folder}/lab.ts`)).lab, lang, lesson);
}

export const loadSetup: SetupLoader = async (reference) =>
  referencedSetup(await loadExercise(referencedId(reference)), reference);

export { labName } from './name.ts';
