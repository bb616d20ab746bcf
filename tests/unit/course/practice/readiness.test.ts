import { describe, expect, it } from 'vitest';
import { withGrade } from '#course/cards/schedule.ts';
import { gradedAnswers, readinessOf, shareRight } from '#course/practice/readiness.ts';
import { latestAnswers, parseLog } from '#course/progress/answer-log.ts';
import { withImported } from '#course/progress/import.ts';
import { importChanges } from '#course/progress/import-changes.ts';
import { EMPTY_PROGRESS, mergeProgress, readEntry, withEntry } from '#course/progress/saved-progress.ts';
import { noon, recordWith } from './small-course.ts';

/** Each text is one day's answers on block A: `+` is correct and `-` wrong. */
const answersOf = (days, id = 'M1-P1', firstDay = 0) =>
  days.flatMap((results, day) =>
    [...results].map((one, at) => ({ id, atMs: noon(firstDay + day) + at, isRight: one === '+' })),
  );
const recordOf = (answers, atMs = 1) =>
  withEntry(EMPTY_PROGRESS, 'practice', 'answers/M1', { answers: latestAnswers(answers) }, atMs);
const ratingIn = (record) => readinessOf(record, noon(10))[0];

describe('readiness', () => {
  it.each([
    ['unknown', ['+++++']],
    ['solid', ['++++++']],
    ['fair', ['++-+-+']],
    ['shaky', ['+--+--']],
    ['solid', ['++++++++', '++++++++']],
    ['solid', ['++', '++', '++']],
    ['ready', ['++++', '++++', '++++']],
    ['solid', ['-', '++++++++', '++++++++']],
    ['solid', ['+++-', '+++-', '++++']],
    ['fair', ['--------', '++++++++']],
    ['shaky', ['++++++++', '--------']],
    ['solid', ['++++', '++++', '+++']],
    ['solid', ['++--', '++++++++', '++++++++']],
    ['ready', ['+++-', '++++++++', '++++++++']],
    ['fair', ['-+++++', '-']],
  ])('is %s after %j', (rating, days) => expect(ratingIn(recordOf(answersOf(days)))).toBe(rating));

  it('counts only the day’s first answer to a text question', () => {
    expect(ratingIn(recordOf(answersOf(Array(6).fill('-+++'), 'M1-Q1')))).toBe('shaky');
  });

  it.each([
    [{ isRight: true }, true],
    [{ isRight: true, wasMissed: true }, false],
    [{ isRight: false }, false],
  ])('counts the answer %j in a lesson as correct: %s', (answer, isRight) => {
    expect(gradedAnswers(recordWith(['answers', 'M1-Q1@2', answer]), noon(1))).toEqual([
      { id: 'M1-Q1', atMs: noon(), isRight },
    ]);
  });

  it('takes the results of quizzes and exams, the earliest first, and none of an unfinished exam', () => {
    const answers = { 'M1-Q2@2': {}, 'M1-Q3': {} };
    const record = recordWith(
      ['quizAnswers', 'M1-Q1', { isRight: false, answeredAt: 5 }],
      ['exams', 'a', { answers, written: { finishedAt: 7, missed: ['M1-Q2@2'] } }],
      ['exams', 'b', { answers: { 'M1-Q4': {} } }],
    );
    expect(gradedAnswers(record, noon())).toEqual([
      { id: 'M1-Q1', atMs: 5, isRight: false },
      { id: 'M1-Q2', atMs: 7, isRight: false },
      { id: 'M1-Q3', atMs: 7, isRight: true },
    ]);
  });

  it('halves the weight of an answer with twelve later ones, and assumes one more', () => {
    const pointsFor = (days) => shareRight(answersOf(days), 0);
    expect(pointsFor(['+------', '------']) / pointsFor(['-------', '-----+'])).toBeCloseTo(0.5);
    expect([shareRight([], 0.75), pointsFor(['+'])]).toEqual([0.75, 0.5]);
  });

  it('keeps the order of the answers that were given while the clock was ahead', () => {
    const answers = gradedAnswers(recordOf(answersOf(['-', '+'], 'M1-P1', 400)), noon());
    expect(answers.map(({ isRight, atMs }) => [isRight, atMs < noon()])).toEqual([
      [false, true],
      [true, true],
    ]);
  });

  it('takes the days on which the clock was ahead for one', () => {
    expect(ratingIn(recordOf(answersOf(['++++', '++++', '++++'], 'M1-P1', 400)))).toBe('solid');
  });

  it('counts lessons, quizzes and exams in their own block, but no cards', () => {
    const exam = { answers: { 'M1-Q5@2': {}, 'M1-Q6': {} }, written: { finishedAt: 5, missed: [] } };
    const entries = [
      ...[1, 2].map((n) => ['answers', `M1-Q${n}`, { isRight: true }]),
      ...[3, 4].map((n) => ['quizAnswers', `M1-Q${n}`, { isRight: true, answeredAt: 5 }]),
      ['cards', 'term/quorum', withGrade(undefined, 4, 5)],
    ];
    const record = entries.reduce((next, entry) => withEntry(next, ...entry, 5), EMPTY_PROGRESS);
    expect(ratingIn(record)).toBe('unknown');
    expect(readinessOf(withEntry(record, 'exams', 'a', exam, 5), 9)).toEqual([
      'solid',
      ...Array(5).fill('unknown'),
    ]);
  });
});

describe('the log of answers', () => {
  const logIn = (record) => parseLog(readEntry(record, 'practice', 'answers/M1'));
  const phone = recordOf(answersOf(['++', '+-']), 20);
  const desk = recordOf(answersOf(['-++'], 'M1-Q2', 1), 10);

  it('keeps 32 answers, and at most 8 of a day', () => {
    expect(latestAnswers(answersOf(['+'.repeat(100), '-']))).toHaveLength(9);
    expect(latestAnswers(answersOf(Array(100).fill('+'))).at(-1).atMs).toBe(noon(68));
  });

  it('unites the answers of two devices in either order, and a second import changes nothing', () => {
    const united = withImported(phone, desk);
    expect(logIn(united)).toHaveLength(7);
    expect(logIn(withImported(desk, phone))).toEqual(logIn(united));
    expect(importChanges(phone, desk).kinds.map(({ kind }) => kind)).toEqual(['practice']);
    expect(importChanges(united, desk).kinds).toEqual([]);
  });

  it('is not taken back by a tab that still has the state before the import', () => {
    expect(logIn(mergeProgress(phone, withImported(phone, desk)))).toHaveLength(7);
  });
});
