/**
 * Plays random histories in three browsers with the course's own functions, and imports them into each other. The test
 * counts the learner's actions, so its measure of further work does not depend on the one that the import uses.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatProgress, parseProgress } from '#course/progress/format.ts';
import { withImported } from '#course/progress/import.ts';
import {
  clearProgress,
  EMPTY_PROGRESS,
  listEntries,
  mergeProgress,
  readEntry,
  withEntry,
} from '#course/progress/saved-progress.ts';
import { bestExam } from '#course/progress/standing.ts';
import { TEST_SEED } from '../../../seed.ts';
import { ACTIVITIES, EXAM_STEPS, examWith, lookAtExam, START_MS } from './histories.ts';

const OPTIONS = { seed: TEST_SEED, numRuns: 25 };

/** What a record holds, without the times of its entries. */
const workIn = (record) =>
  Object.fromEntries(
    listEntries(record)
      .filter(([, , { value }]) => value !== null)
      .map(([section, id, { value }]) => [`${section} ${id}`, value]),
  );

const viaFile = (record) => parseProgress(formatProgress(record)).record;
const merge = (own, other) => withImported(own, viaFile(other));

/** Takes the first `count` steps of an activity, one a second, and then only looks at it. */
function play(record, { steps, look = (same) => same }, count, fromMs) {
  const worked = steps.slice(0, count).reduce((before, step, at) => step(before, fromMs + at * 1000), record);
  return count > 0 ? look(worked, fromMs + count * 1000) : worked;
}

const browsers = fc
  .record({
    counts: fc.tuple(...ACTIVITIES.map(({ steps }) => fc.nat(steps.length))),
    day: fc.nat(5),
    wasCleared: fc.boolean(),
  })
  .map(({ counts, day, wasCleared }) => {
    const fromMs = START_MS + day * 86_400_000;
    const empty = wasCleared ? clearProgress(EMPTY_PROGRESS, fromMs) : EMPTY_PROGRESS;
    const record = ACTIVITIES.reduce((before, one, at) => play(before, one, counts[at], fromMs), empty);
    return { counts, record: viaFile(record) };
  });

describe('importing', () => {
  it('gives the same work in either order', async () => {
    await fc.assert(
      fc.property(browsers, browsers, ({ record: a }, { record: b }) => {
        expect(workIn(merge(a, b))).toEqual(workIn(merge(b, a)));
      }),
      OPTIONS,
    );
  });

  it('gives the same work however three records are grouped', async () => {
    await fc.assert(
      fc.property(browsers, browsers, browsers, ({ record: a }, { record: b }, { record: c }) => {
        expect(workIn(merge(merge(a, b), c))).toEqual(workIn(merge(a, merge(b, c))));
      }),
      OPTIONS,
    );
  });

  it('changes nothing the second time', async () => {
    await fc.assert(
      fc.property(browsers, browsers, ({ record: a }, { record: b }) => {
        expect(merge(a, a)).toEqual(a);
        expect(merge(merge(a, b), b)).toEqual(merge(a, b));
      }),
      OPTIONS,
    );
  });

  it('keeps the further work of each activity', async () => {
    await fc.assert(
      fc.property(browsers, browsers, (a, b) => {
        const merged = merge(a.record, b.record);
        for (const [at, { name, read }] of ACTIVITIES.entries())
          expect(read(merged), name).toEqual(read((a.counts[at] > b.counts[at] ? a : b).record));
      }),
      { ...OPTIONS, numRuns: 100 },
    );
  });

  it('is not undone by a tab that still holds the earlier record', async () => {
    await fc.assert(
      fc.property(browsers, browsers, ({ record: a }, { record: b }) => {
        expect(workIn(mergeProgress(a, merge(a, b)))).toEqual(workIn(merge(a, b)));
      }),
      OPTIONS,
    );
  });
});

describe('a deletion', () => {
  const later = START_MS + 9 * 86_400_000;
  const removeAll = (record) =>
    listEntries(record).reduce(
      (rest, [section, id]) => withEntry(rest, section, id, undefined, later),
      record,
    );

  it.each([
    ['of everything', (record) => clearProgress(record, later)],
    ['of single entries', removeAll],
  ])('%s wins between tabs, and an import restores the work', async (_, remove) => {
    await fc.assert(
      fc.property(browsers, ({ record }) => {
        const deleted = remove(record);
        expect(workIn(mergeProgress(record, deleted))).toEqual({});
        expect(workIn(mergeProgress(deleted, merge(deleted, record)))).toEqual(workIn(record));
        expect(workIn(merge(record, deleted))).toEqual(workIn(record));
      }),
      OPTIONS,
    );
  });
});

describe('an exam attempt that was continued in two browsers', () => {
  const { answers, failedWritten, narrowlyPassed, lopsided } = examWith;
  const passed = viaFile(play(EMPTY_PROGRESS, { steps: EXAM_STEPS }, EXAM_STEPS.length, START_MS));
  const later = START_MS + 86_400_000;

  it.each([merge, mergeProgress])('keeps its pass although the other was opened later (%#)', (combine) => {
    const stale = lookAtExam(answers(START_MS), later);
    for (const merged of [combine(stale, passed), combine(passed, stale)])
      expect(workIn(merged)).toEqual(workIn(passed));
  });

  it('keeps its pass although the other failed later', () => {
    const failed = failedWritten(later);
    for (const merged of [merge(failed, passed), merge(passed, failed)])
      expect(workIn(merged)).toEqual(workIn(passed));
  });

  it('keeps its grade when the stale attempt is submitted', () => {
    const grade = bestExam(passed);
    expect(grade.isPassed).toBe(true);
    const graded = withEntry(EMPTY_PROGRESS, 'grades', grade.id, grade, START_MS);
    expect(bestExam(failedWritten(later, graded))).toEqual(grade);
  });

  it('drops the failure of a written part that the other has passed', () => {
    const [halfway, failed] = [viaFile(narrowlyPassed(START_MS)), failedWritten(later)];
    for (const merged of [merge(failed, halfway), merge(halfway, failed)])
      expect(workIn(merged)).toEqual(workIn(halfway));
  });

  it('keeps a passed written part rather than more right answers that fail a core topic', () => {
    const [narrow, failed] = [narrowlyPassed(START_MS), lopsided(later)];
    expect(bestExam(failed).percent).toBeGreaterThan(80);
    expect(merge(failed, narrow).sections.exams[START_MS].value).toEqual(
      narrow.sections.exams[START_MS].value,
    );
  });
});

it('does not reopen a placement test that the other browser has finished', () => {
  const round = { version: 1, round: { seed: 7, queue: ['a', 'b'], at: 1 } };
  const result = { finishedAt: 5, right: [], wrong: [], unknown: [], skipped: [], round };
  const open = withEntry(EMPTY_PROGRESS, 'quizzes', 'placement', round, 9);
  const finished = withEntry(EMPTY_PROGRESS, 'placement', 'result', result, 5);
  for (const merged of [merge(open, finished), merge(finished, open)])
    expect(workIn(merged)).toEqual(workIn(finished));
  const repeat = { version: 1, round: { ...round.round, seed: 8 } };
  const repeating = withEntry(finished, 'quizzes', 'placement', repeat, 9);
  expect(readEntry(merge(finished, repeating), 'quizzes', 'placement')).toEqual(repeat);
});

it('keeps the later of two answers that are imported after everything was deleted', () => {
  const answered = (isRight, at) => withEntry(EMPTY_PROGRESS, 'answers', 'q', { isRight }, at);
  const merged = merge(merge(clearProgress(EMPTY_PROGRESS, 9), answered(false, 1)), answered(true, 2));
  expect(readEntry(merged, 'answers', 'q')).toEqual({ isRight: true });
});

describe('two attempts at a drill', () => {
  const KEY = 'drill:space-1';
  const history = (fromMs, ...values) =>
    values.reduce((record, value, at) => withEntry(record, 'runs', KEY, value, fromMs + at), EMPTY_PROGRESS);
  const keptOf = (a, b) => [merge(a, b), merge(b, a)].map((merged) => readEntry(merged, 'runs', KEY));
  const open = { case: '2' };
  const closed = { case: '7', result: 'closed' };

  it.each([
    ['that was begun earlier', history(1, open), history(9, closed)],
    ['that was begun later', history(9, open), history(1, closed)],
    ['after a case that was done twice', history(9, open), history(1, closed, { case: '7' }, closed)],
  ])('keep an unfinished case %s beside the result of another', (_, a, b) => {
    expect(keptOf(a, b)).toEqual([open, open]);
  });

  it('do not reopen a case that was finished before the next one', () => {
    const later = history(1, open, { ...open, result: 'closed' }, { case: '7' }, closed);
    expect(keptOf(history(1, open), later)).toEqual([closed, closed]);
  });

  it('keep the solved one rather than a later one with damage', () => {
    const solved = { ...closed, passed: '1' };
    expect(keptOf(history(1, solved), history(9, closed))).toEqual([solved, solved]);
  });
});
