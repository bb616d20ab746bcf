/** The released revisions of the built-in exercises. Assignments and attempts are played and graded by these. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { isObject } from '#course/base/json.ts';
import type { ExerciseFile } from '#course/exercise/schema.ts';
import { migrateRelease } from '#simulator/scenarios/release-name.ts';
import { type ExerciseSource, LABS_FOLDER } from './files.ts';

export const RELEASED_FOLDER = join(LABS_FOLDER, 'released');

/** A file in `RELEASED_FOLDER`. */
export interface ReleasedExercise {
  readonly file: ExerciseFile;
  /** The answers that the exercise's `checks.ts` computed for the sample solution, keyed by `step/question`. */
  readonly answers: Readonly<Record<string, unknown>>;
}

export interface Revision {
  readonly revision: number;
  readonly source: ExerciseSource;
}

/** The fields of an exercise, step or variant that change neither a replay nor a verdict. */
const PRESENTATION = [
  '$schema',
  'texts',
  'lesson',
  'howTo',
  'minutes',
  'view',
  'guided',
  'tool',
  'mistake',
  'advice',
  'predict',
  'show',
  'showClicked',
  'hidesPath',
  'inShell',
  'clues',
  'trap',
  'firstHourSteps',
  'lists',
  'stages',
];

const withoutPresentation = (part: object): object =>
  Object.fromEntries(Object.entries(part).filter(([field]) => !PRESENTATION.includes(field)));

/** A fingerprint of everything that affects grading. Answers store the positions of options, so their order counts. */
function rulesFingerprint(file: ExerciseFile): string {
  const rules = {
    ...withoutPresentation(file),
    revision: revisionOf(file),
    start: file.start && { ...file.start, release: file.start.release && migrateRelease(file.start.release) },
    steps: file.steps.map(withoutPresentation),
    variants: file.variants?.map(withoutPresentation),
  };
  const ordered = JSON.stringify(rules, (field, value: unknown) =>
    field === 'options' && isObject(value) ? Object.entries(value) : value,
  );
  return fingerprintOf(JSON.parse(ordered));
}

export const revisionOf = ({ revision = 1 }: ExerciseFile): number => revision;

export function readReleased(): readonly ReleasedExercise[] {
  const names = existsSync(RELEASED_FOLDER) ? readdirSync(RELEASED_FOLDER) : [];
  return names
    .filter((name) => name.endsWith('.json'))
    .map((name): ReleasedExercise => JSON.parse(readFileSync(join(RELEASED_FOLDER, name), 'utf8')));
}

/**
 * The current revision, followed by the earlier ones. An exercise that was edited but still has a released number gets
 * the next free one, so that a build never grades old work by new rules.
 */
export function revisionsOf(
  source: ExerciseSource,
  released: readonly ReleasedExercise[],
): readonly [Revision, ...Revision[]] {
  const files = released.map(({ file }) => file).filter(({ id }) => id === source.file.id);
  const newest = Math.max(0, ...files.map(revisionOf));
  const isUnchanged = files.some(
    (file) => revisionOf(file) === newest && rulesFingerprint(file) === rulesFingerprint(source.file),
  );
  const revision = isUnchanged ? newest : Math.max(revisionOf(source.file), newest + 1);
  const current = revision === revisionOf(source.file) ? source.file : { ...source.file, revision };
  const entryOf = (file: ExerciseFile): Revision => ({
    revision: revisionOf(file),
    source: { ...source, file },
  });
  return [entryOf(current), ...files.filter((file) => revisionOf(file) < revision).map(entryOf)];
}
