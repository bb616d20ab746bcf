/** Loads a built-in exercise on a page, in one language. Import this file lazily: it brings the checks along. */
import loaders from 'virtual:exercises';
import type { Lang } from '../../availability/notation/language.ts';
import { bindExercise } from '../../course/exercise/bind.ts';
import type { CompiledExercise } from '../../course/exercise/compile.ts';
import type { Exercise, ExerciseCode, Values } from '../../course/exercise/exercise.ts';
import { referencedId, referencedSetup } from '../../course/exercise/play.ts';
import type { ScriptLine } from '../../course/script/script.ts';
import type { StepsReference } from '../../course/start/start.ts';
import { download } from '../ui/frame/download.ts';

export type ExerciseModule =
  | { readonly compiled: CompiledExercise; readonly code: ExerciseCode }
  /** Written in TypeScript. */
  | { readonly adapted: Exercise };

/** @throws RangeError when there is no such exercise with a cluster. */
export async function loadExerciseModule(id: string, lang: Lang): Promise<ExerciseModule> {
  const load = Object.hasOwn(loaders, id) ? loaders[id]?.[lang] : undefined;
  if (!load) throw new RangeError(`There is no cluster lab '${id}'.`);
  return (await download(load)).default as ExerciseModule;
}

export async function loadExercise(id: string, lang: Lang, values: Values = {}): Promise<Exercise> {
  const module = await loadExerciseModule(id, lang);
  return 'adapted' in module ? module.adapted : bindExercise(module.compiled, module.code, values);
}

export async function loadSetup(reference: StepsReference, lang: Lang): Promise<readonly ScriptLine[]> {
  return referencedSetup(await loadExercise(referencedId(reference), lang), reference);
}
