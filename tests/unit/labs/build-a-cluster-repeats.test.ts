import { describe, expect, it } from 'vitest';
import { isRepeat, labStatus, withLabEvent, withLabHelp } from '#course/exercise/credit.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import { lintExercise } from '#course/exercise/lint.ts';
import { EMPTY_PROGRESS, type SavedProgress, withEntry } from '#course/progress/saved-progress.ts';
import { LANGUAGES } from '#i18n/language.ts';
import { CATALOG, loadExercise } from '#site/exercises/index.ts';
import { revisionOf, revisionsOf } from '#site/exercises/revisions.ts';

const BUILD_A_CLUSTER = await loadExercise('first-hour');
const LAB = await loadExercise('LAB-01');
const RESULT = { finishedAt: 1, hints: 0, solutions: 0 };
const FINISHED = withEntry(EMPTY_PROGRESS, 'labs', BUILD_A_CLUSTER.id, RESULT, 1);
const REPEATS = CATALOG.flatMap(({ source }) => (source.file.firstHourSteps ? [source] : []));

const withSteps = (record: SavedProgress, lab: Exercise, ...steps: string[]) =>
  steps.reduce((all, step) => withLabEvent(all, lab, { kind: 'done', step }, 1), record);
const repeats = (record: SavedProgress) => isRepeat(record, LAB.id, LAB.firstHour?.steps ?? []);

describe('a lab is a repeat', () => {
  it('once all the steps that it names are done', () => {
    expect(repeats(EMPTY_PROGRESS)).toBe(false);
    expect(repeats(withSteps(EMPTY_PROGRESS, BUILD_A_CLUSTER, 'create'))).toBe(false);
    expect(repeats(withSteps(EMPTY_PROGRESS, BUILD_A_CLUSTER, 'create', 'join'))).toBe(true);
  });

  it('after all of "Build a cluster", without counting as finished', () => {
    expect(repeats(FINISHED)).toBe(true);
    expect(labStatus(FINISHED, LAB.id)).toBe('new');
  });

  it('until the learner has done one of its own steps', () => {
    expect(repeats(withLabHelp(FINISHED, LAB.id, 'hints', 1))).toBe(true);
    expect(repeats(withSteps(FINISHED, LAB, 'create'))).toBe(false);
    expect(repeats(withEntry(FINISHED, 'labs', LAB.id, RESULT, 1))).toBe(false);
  });
});

describe.each(REPEATS)('$file.id, which repeats "Build a cluster",', (source) => {
  const { firstHourSteps, ...plain } = source.file;

  it('names steps that exist, and has a text in every language', () => {
    expect(BUILD_A_CLUSTER.steps.map(({ id }) => id)).toEqual(expect.arrayContaining(firstHourSteps ?? []));
    for (const lang of LANGUAGES) expect(source.file.texts?.[lang]?.afterFirstHour).toBeTruthy();
    const messages = lintExercise({ ...source.file, texts: {} }, true).map(({ message }) => message);
    expect(messages).toContain("The text 'afterFirstHour' does not exist.");
  });

  it('has the same revision as without that', () => {
    expect(revisionsOf(source, [{ file: plain, answers: {} }])[0].revision).toBe(revisionOf(plain));
  });
});
