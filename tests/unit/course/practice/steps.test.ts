import { describe, expect, it } from 'vitest';
import { openRound, progressOf, readRound, withRound } from '#course/practice/practice-round.ts';
import { puzzleState } from '#course/practice/puzzle.ts';
import { isSkillDue, levelOf, withSkillResult } from '#course/practice/skills.ts';
import { withNextItem, withoutItem, withPracticeAnswer, withRating } from '#course/practice/steps.ts';
import { hasPractisedToday } from '#course/practice/today.ts';
import { parseLog } from '#course/progress/answer-log.ts';
import { readEntry } from '#course/progress/saved-progress.ts';
import { startRound } from '#course/quiz/round.ts';
import { HOUR_MS, noon, recordWith } from './small-course.ts';

const OPTIONS = [
  { id: 'yes', text: 'Yes', right: true },
  { id: 'no', text: 'No', right: false },
];
const PICTURES = ['M1-P1~a', 'M1-P2~a', 'M1-P3~a', 'M1-P4~a'];
const [PICTURE] = PICTURES;

const questionOf = (id: string) =>
  id.includes('-P')
    ? { id, type: 'picture', family: 'quorum', options: OPTIONS, twin: { key: `${id}b` } }
    : { id, type: 'single', options: OPTIONS };

function begin(asked, { record = recordWith(), nowMs = noon(), puzzle = undefined } = {}) {
  const practice = { round: startRound(asked, 1), asked, twins: [], startedAt: nowMs, before: [], puzzle };
  return withRound(record, practice, nowMs);
}

const answer = (record, key, isRight, nowMs = noon()) =>
  withPracticeAnswer(record, questionOf(key), { kind: 'choice', chosen: [isRight ? 0 : 1] }, nowMs);
const answerAll = (start, keys, isRight, nowMs = noon()) =>
  keys.reduce((record, key) => withNextItem(answer(record, key, isRight, nowMs), key, nowMs), start);
const logIn = (record) => parseLog(readEntry(record, 'practice', 'answers/M1'));
const skillIn = (record) => readEntry(record, 'practice', 'skill/quorum');

describe('an answer', () => {
  it.each([true, false])('to a picture is logged, and moves its skill (correct: %s)', (isRight) => {
    const record = answer(begin(PICTURES), PICTURE, isRight);
    expect(logIn(record)).toEqual([{ id: 'M1-P1', atMs: noon(), isRight }]);
    expect(skillIn(record).step).toBe(Number(isRight));
    expect(readRound(record).twins).toEqual(isRight ? [] : ['M1-P1~ab']);
  });

  it('counts once, and only for the current item', () => {
    const record = answer(begin(PICTURES), PICTURE, false);
    expect(answer(record, PICTURE, true)).toBe(record);
    expect(answer(record, PICTURES[1], true)).toBe(record);
    expect(withNextItem(record, PICTURES[1], noon())).toBe(record);
    expect(withRating(record, 'term/quorum', 3, noon())).toBe(record);
    expect(withoutItem(record, PICTURES[1], noon())).toBe(record);
  });

  it('to a text question makes a card if it is wrong, and later answers grade that card', () => {
    const cardIn = (record) => readEntry(record, 'cards', 'question/M1-Q1');
    expect(cardIn(answer(begin(['M1-Q1@2']), 'M1-Q1@2', true))).toBeUndefined();
    const record = answer(begin(['M1-Q1@2']), 'M1-Q1@2', false);
    expect(cardIn(record)).toEqual({ key: 'M1-Q1@2', due: noon() });
    expect(readEntry(record, 'quizAnswers', 'M1-Q1')).toMatchObject({ isRight: false, key: 'M1-Q1@2' });
    const [right, wrong] = [true, false].map((isRight) =>
      cardIn(answer(begin(['M1-Q1@2'], { record }), 'M1-Q1@2', isRight)),
    );
    expect(right).toMatchObject({ key: 'M1-Q1@2', reps: 1 });
    expect(right.due).toBeGreaterThan(wrong.due);
  });

  it('decides the puzzle only if it is to the puzzle, on the day of the round', () => {
    const stateAfter = (puzzle, isRight, nowMs) =>
      puzzleState(answer(begin(PICTURES, { puzzle }), PICTURE, isRight, nowMs), nowMs);
    expect(stateAfter(PICTURE, true, noon())).toBe('solved');
    expect(stateAfter(PICTURE, false, noon())).toBe('missed');
    expect(stateAfter(PICTURE, true, noon(1))).toBe('open');
    expect(stateAfter(PICTURES[1], true, noon())).toBe('open');
  });
});

describe('the second tries', () => {
  const missed = answerAll(begin(PICTURES), PICTURES, false);
  const twins = ['M1-P1~ab', 'M1-P2~ab', 'M1-P3~ab'];

  it('ask the twins of the first three missed pictures, and lengthen the round', () => {
    expect(readRound(missed).round).toMatchObject({ pass: 2, queue: twins });
    expect(progressOf(readRound(answerAll(begin(PICTURES), [PICTURE], false)))).toEqual({ at: 1, count: 5 });
    expect(progressOf(readRound(missed))).toEqual({ at: 4, count: 7 });
    expect(hasPractisedToday(missed, noon())).toBe(false);
  });

  it.each([true, false])(
    'change neither score, log nor skill, and end the round (correct: %s)',
    (isRight) => {
      const record = answerAll(missed, twins, isRight, noon() + 1);
      expect(readRound(record).round.missed).toEqual(PICTURES);
      expect([logIn(record), skillIn(record)]).toEqual([logIn(missed), skillIn(missed)]);
      expect([0, 1].map((day) => hasPractisedToday(record, noon(day)))).toEqual([true, false]);
      expect(openRound(record, noon())).toBeUndefined();
    },
  );

  it('keep the size of the round when one of them no longer exists', () => {
    expect(readRound(withoutItem(missed, twins[0], noon())).round).toMatchObject({
      size: 4,
      queue: twins.slice(1),
    });
  });
});

describe('a round', () => {
  it.each([1, 2, 3, 4])('counts a card as missed only with the rating Again (rating: %i)', (grade) => {
    const record = withRating(begin(['term/quorum', PICTURE]), 'term/quorum', grade, noon());
    expect(readRound(record).round).toMatchObject({ at: 1, missed: grade === 1 ? ['term/quorum'] : [] });
    expect(readEntry(record, 'cards', 'term/quorum').reps).toBe(1);
  });

  it('forgets an item that no longer exists, with its answer', () => {
    const { round } = readRound(withoutItem(answer(begin(PICTURES), PICTURE, false), PICTURE, noon()));
    expect([round.size, round.queue, round.missed, round.given]).toEqual([3, PICTURES.slice(1), [], {}]);
  });

  it.each([
    [0, 11, true],
    [11, 13.9, true],
    [11, 14, false],
  ])('begun %i h after noon can be continued %d h after noon: %s', (begun, now, isOpen) => {
    const record = begin(PICTURES, { nowMs: noon() + begun * HOUR_MS });
    expect(openRound(record, noon() + now * HOUR_MS) !== undefined).toBe(isOpen);
  });
});

describe('a skill', () => {
  const skillAfter = (results, atMs = noon()) =>
    [...results].reduce((record, one) => withSkillResult(record, 'pool', one === '+', atMs), recordWith());

  it('rises a level with three correct answers, and falls with a miss', () => {
    const results = [
      '++',
      '+++',
      '++++++',
      '++++++++++++',
      '++++++++++++-',
      '+++-',
      '++++++-',
      '+++++++-',
      '-+++',
    ];
    expect(results.map((one) => levelOf(skillAfter(one), 'pool'))).toEqual([1, 2, 3, 3, 2, 1, 1, 2, 2]);
  });

  it('rests after a correct answer, but not before the first, after a miss or if the clock was ahead', () => {
    const records = [skillAfter('+'), skillAfter(''), skillAfter('-'), skillAfter('+', noon(400))];
    expect(records.map((record) => isSkillDue(record, 'pool', noon(1)))).toEqual([false, true, true, true]);
  });
});
