/**
 * Archives each released revision of the built-in exercises, and finds exercises that changed without a new revision
 * number.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { bindExercise } from '#course/exercise/bind.ts';
import { labName } from '#course/exercise/lab-name.ts';
import { playStep, referencedSetup } from '#course/exercise/play.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import { FALLBACK_LANGUAGE } from '#i18n/language.ts';
import { builtInCatalog } from '#site/exercises/catalog.ts';
import { codeOf, compileSource, type ExerciseSource } from '#site/exercises/files.ts';
import {
  RELEASED_FOLDER,
  type ReleasedExercise,
  readReleased,
  revisionOf,
  revisionsOf,
} from '#site/exercises/revisions.ts';

const COMMAND = "'npm run exercise -- release'";

/**
 * The built-in exercises, with the revision numbers written in their files. The demo is omitted, because it is not
 * graded.
 */
export function gradedExerciseSources(): readonly ExerciseSource[] {
  return builtInCatalog().flatMap(({ kind, written }) => (kind !== 'demo' ? written : []));
}

/**
 * Plays an exercise and returns its computed answers. All revisions share one `checks.ts`, so a change to that file
 * can only be detected through these answers.
 */
async function computedAnswers(source: ExerciseSource): Promise<ReleasedExercise['answers']> {
  const { steps } = source.file;
  if (!steps.some(({ questions = [] }) => questions.some(({ computed }) => computed))) return {};
  const exercise = bindExercise(compileSource(source, FALLBACK_LANGUAGE), await codeOf(source));
  const run =
    exercise.start && (await loadSimulation(exercise.start, async (one) => referencedSetup(exercise, one)));
  const answers: Record<string, unknown> = {};
  for (const step of exercise.steps) {
    if (run) playStep(step, run);
    for (const { id, ask } of step.questions)
      answers[`${step.id}/${id}`] = rightAnswer(ask(run?.world), FALLBACK_LANGUAGE);
  }
  return answers;
}

const releasedCopyOf = (
  { file }: ExerciseSource,
  released: readonly ReleasedExercise[],
): ReleasedExercise | undefined =>
  released.find((copy) => copy.file.id === file.id && revisionOf(copy.file) === revisionOf(file));

/** Returns the reason why a released exercise cannot be published in its current state, if there is one. */
export async function revisionProblem(
  source: ExerciseSource,
  released: readonly ReleasedExercise[],
): Promise<string | undefined> {
  const [{ revision }, ...earlier] = revisionsOf(source, released);
  const problem = (message: string): string => source.describe({ path: ['revision'], message });
  const newRevisionHint = (to: number): string => `Set 'revision: ${to}' and run ${COMMAND}.`;
  if (revision !== revisionOf(source.file))
    return problem(`This released exercise has changed. ${newRevisionHint(revision)}`);
  const copy = releasedCopyOf(source, released);
  if (!copy)
    return earlier.length > 0 ? problem(`Revision ${revision} has no copy yet. Run ${COMMAND}.`) : undefined;
  return fingerprintOf(copy.answers) === fingerprintOf(await computedAnswers(source))
    ? undefined
    : problem(`The right answers of this released exercise have changed. ${newRevisionHint(revision + 1)}`);
}

/**
 * Writes a copy of each revision that has none yet. Existing copies are never replaced.
 * @throws Error that names the exercises which need a new revision.
 */
export async function releaseExercises(): Promise<void> {
  const released = readReleased();
  const problems: string[] = [];
  mkdirSync(RELEASED_FOLDER, { recursive: true });
  for (const source of gradedExerciseSources()) {
    const { file } = source;
    if (releasedCopyOf(source, released) || revisionsOf(source, released)[0].revision !== revisionOf(file)) {
      const problem = await revisionProblem(source, released);
      if (problem) problems.push(problem);
      continue;
    }
    const path = join(RELEASED_FOLDER, `${labName(file.id)}.${revisionOf(file)}.json`);
    const copy: ReleasedExercise = { file, answers: await computedAnswers(source) };
    writeFileSync(path, `${JSON.stringify(copy)}\n`);
    console.log(`Wrote ${path}`);
  }
  if (problems.length > 0) throw new Error(problems.join('\n'));
}
