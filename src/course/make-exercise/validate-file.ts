/** Plays an exercise to find its problems: for `exercise check`, and for the worker of the page that makes exercises. */
import type { Lang } from '#i18n/language.ts';
import { dryRunTicket } from '../drill/dry-run.ts';
import { bindExercise } from '../exercise/bind.ts';
import { type CompiledExercise, compileExercise } from '../exercise/compile.ts';
import { dryRun } from '../exercise/dry-run.ts';
import type { ExerciseCode } from '../exercise/exercise.ts';
import { type Problem, problemOf } from '../exercise/problem.ts';
import { readYaml } from '../exercise/read.ts';
import type { ExerciseFile } from '../exercise/schema.ts';
import type { Wording } from '../exercise/sentence.ts';
import { readStandaloneExercise, type StandaloneProblem } from './standalone-exercise.ts';

export interface ValidationRequest extends Wording {
  /** The texts of exercise files. */
  readonly files: readonly string[];
}

export interface PlayProblem {
  readonly cause: 'setup' | 'solution' | 'too-easy' | 'other';
  /** The 1-based step number, if the problem is in a step. */
  readonly step: number | undefined;
  readonly line: number;
  /** The message as `exercise check` prints it. */
  readonly message: string;
}

/**
 * The result for one file: why it could not be read, or the problems found by playing it. It has passed if `problems`
 * is empty.
 */
export type ValidationResult =
  { readonly refusal: StandaloneProblem } | { readonly problems: readonly PlayProblem[] };

export async function playExercise(
  file: ExerciseFile,
  compiled: CompiledExercise,
  code: ExerciseCode = {},
): Promise<readonly Problem[]> {
  try {
    if (file.variants) return dryRunTicket({ compiled, code }, file);
    return await dryRun(bindExercise(compiled, code), file, code.values?.(compiled.lang));
  } catch (error) {
    return [problemOf(error, [])];
  }
}

function causeOf({ path: [top, , field], isTooEasy }: Problem): PlayProblem['cause'] {
  if (isTooEasy) return 'too-easy';
  if (top === 'start') return 'setup';
  return field === 'solution' ? 'solution' : 'other';
}

export async function validateFile(
  text: string,
  lang: Lang,
  sentences: Wording['sentences'],
): Promise<ValidationResult> {
  const read = readStandaloneExercise(text);
  if ('problem' in read) return { refusal: read };
  const problems = await playExercise(read.file, compileExercise(read.file, lang, { sentences }));
  const { lineOf } = readYaml(text);
  return {
    problems: problems.map((problem) => ({
      cause: causeOf(problem),
      step: problem.path[0] === 'steps' ? Number(problem.path[1]) + 1 : undefined,
      line: lineOf(problem.path, problem.row),
      message: problem.message,
    })),
  };
}

/** Checks the files in order and yields one result for each. */
export async function* validateFiles({
  files,
  lang,
  sentences,
}: ValidationRequest): AsyncGenerator<ValidationResult> {
  for (const text of files) yield await validateFile(text, lang, sentences);
}
