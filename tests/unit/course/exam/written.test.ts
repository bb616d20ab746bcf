import { describe, expect, it } from 'vitest';
import {
  attemptId,
  gradeOf,
  readAttempts,
  startAttempt,
  startPractical,
  submitPractical,
  submitWritten,
  withAttempt,
} from '#course/exam/attempt.ts';
import { BLOCKS, isInBlock, scoreWritten } from '#course/exam/blueprint.ts';
import { extendClock, remainingMs, resumeClock, startClock, tickClock } from '#course/exam/clock.ts';
import { drawExam } from '#course/exam/draw.ts';
import { seenQuestions } from '#course/exam/seen.ts';
import { TASKS } from '#course/exam/tasks.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { bestExam } from '#course/progress/standing.ts';
import { idOfKey } from '#course/quiz/key.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { startRound } from '#course/quiz/round.ts';
import { toSavedRound } from '#course/quiz/saved-round.ts';
import { BANKS, EXAM_SEEDS, EXAMS, QUESTIONS, takeExam } from './drawn-exams.ts';

const entryOf = (key: string) => BANKS.en.find(({ id }) => id === idOfKey(key));

describe('a drawn exam', () => {
  it('has 40 different questions, the same in both languages', () => {
    expect(new Set(EXAMS.map((keys) => new Set(keys.map(idOfKey)).size))).toEqual(new Set([40]));
    expect(drawExam(BANKS.de, EXAM_SEEDS[7])).toEqual(EXAMS[7]);
  });

  it.each(BLOCKS)('follows the blueprint in block $id', (block) => {
    for (const keys of EXAMS.slice(0, 100)) {
      const drawn = keys.filter((key) => isInBlock(block, key)).map(entryOf);
      const levels = Object.keys(block.mix).map((name) => [
        name,
        drawn.filter(({ level }) => level === name).length,
      ]);
      expect(Object.fromEntries(levels)).toEqual(block.mix);
      for (const need of block.required) {
        const found = drawn.filter(({ type, topics }) => type === need || topics.includes(need));
        expect(found.length, need).toBeGreaterThanOrEqual(
          block.required.filter((one) => one === need).length,
        );
      }
    }
  });

  it('repeats at most a fifth of the previous attempt', () => {
    for (const [at, first] of EXAMS.slice(0, 50).entries()) {
      const second = drawExam(BANKS.en, EXAM_SEEDS[at] + 5000, new Map(first.map((key) => [key, 1]))).map(
        idOfKey,
      );
      expect(first.filter((key) => second.includes(idOfKey(key))).length).toBeLessThanOrEqual(8);
    }
  });

  it('leaves out seen questions, except where the blueprint needs them', () => {
    const keys = [...QUESTIONS.en.keys()];
    for (const [at, fresh] of EXAMS.slice(0, 30).entries()) {
      const ids = fresh.map(idOfKey);
      const seen = new Map(keys.filter((key) => !ids.includes(idOfKey(key))).map((key) => [key, 1]));
      const again = drawExam(BANKS.en, EXAM_SEEDS[at] + 5000, seen).filter((key) => seen.has(key));
      expect(again.length).toBeLessThanOrEqual(2);
    }
  });

  it('falls back to unseen variants, and then to the least recently seen questions', () => {
    const [first, old] = [BANKS.en.map(({ variants }) => variants[0].id), EXAMS[1]];
    const variants = drawExam(BANKS.en, 9, new Map(first.map((key) => [key, 1])));
    expect(variants.filter((key) => entryOf(key).variants.length > 1 && first.includes(key))).toEqual([]);
    expect(variants.filter((key) => !first.includes(key)).length).toBeGreaterThan(15);
    const all = new Map([...QUESTIONS.en.keys()].map((key) => [key, old.includes(key) ? 1 : 2]));
    expect(drawExam(BANKS.en, 9, all).filter((key) => old.includes(key)).length).toBeGreaterThanOrEqual(38);
  });

  it('counts questions from checks, quizzes, cards, the placement test and earlier attempts as seen', () => {
    const round = { ...startRound(['M3-Q1', 'M3-Q2'], 1), queue: ['M3-Q1', 'M3-Q2'] };
    const entries = [
      ['answers', 'M1-Q1', { isRight: true, key: 'M1-Q1@2' }],
      ['quizAnswers', 'M2-Q1', { isRight: true, answeredAt: 2 }],
      ['quizzes', 'stages', toSavedRound(round)],
      ['cards', 'question/M4-Q1', { due: 9, key: 'M4-Q1~1' }],
      ['cards', 'term/quorum', { due: 9 }],
      ['placement', 'result', { finishedAt: 3, right: ['M5-Q1'], wrong: [], unknown: [], skipped: [] }],
    ] as const;
    const record = entries.reduce(
      (before, [section, id, value]) => withEntry(before, section, id, value, 2),
      withAttempt(EMPTY_PROGRESS, startAttempt(['M6-Q1', 'M2-Q1'], 1, 7), 8),
    );
    expect(Object.fromEntries(seenQuestions(record))).toEqual({
      'M1-Q1@2': 2,
      'M2-Q1': 7,
      'M3-Q1': 2,
      'M4-Q1~1': 2,
      'M5-Q1': 3,
      'M6-Q1': 7,
    });
  });
});

describe('the pass mark', () => {
  const [keys] = EXAMS;
  const from = (id: string, count: number) =>
    keys
      .filter((key) =>
        isInBlock(
          BLOCKS.find((block) => block.id === id),
          key,
        ),
      )
      .slice(0, count);

  it.each([
    [true, { A: 5, C: 7 }],
    [false, { A: 5, C: 7, F: 1 }],
    [true, { B: 4, D: 3, E: 5 }],
    [false, { B: 5 }],
    [false, { D: 4 }],
    [false, { E: 6 }],
  ])('is reached: %s, with these wrong answers: %j', (isPassed, wrong) => {
    const missed = Object.entries(wrong).flatMap(([id, count]) => from(id, count));
    expect(scoreWritten(keys, missed).isPassed).toBe(isPassed);
  });
});

describe('an attempt', () => {
  const result = (count: number, lostS = true) => ({
    finishedAt: 9,
    met: TASKS.slice(0, count),
    isRight: { downtimeS: true, lostS },
  });
  const written = takeExam('de', 3, (question) => rightAnswer(question, 'de'));

  it('of version 1 is passed only with both parts, and its practical part can be repeated', () => {
    expect(gradeOf(written)).toBeUndefined();
    const open = startPractical({ ...written, version: 1 }, 1, 5);
    expect(gradeOf(submitPractical(open, result(10, false)))?.isPassed).toBe(false);
    const failed = submitPractical(open, result(7));
    expect(gradeOf(failed)?.isPassed).toBe(false);
    const passed = submitPractical(startPractical(failed, 2, 6), result(8));
    const record = withAttempt(EMPTY_PROGRESS, passed, 10);
    expect(bestExam(record)).toEqual({ id: attemptId(passed), finishedAt: 9, percent: 100, isPassed: true });
    expect(readAttempts(withEntry(record, 'exams', '4', { ...passed, startedAt: 4, version: 3 }, 1))).toEqual(
      [passed],
    );
  });

  it('keeps the other answers when a question has been removed', () => {
    const attempt = { ...written, written: undefined, questions: ['M1-Q999', ...written.questions] };
    expect(submitWritten(attempt, QUESTIONS.en, 2)).toEqual(written);
  });
});

it('counts time only while the exam is open, and can be extended', () => {
  const clock = tickClock(startClock(60, 0), 60_000);
  expect(remainingMs(tickClock(clock, 60_000))).toBe(59 * 60_000);
  expect(remainingMs(tickClock(resumeClock(clock, 80_000), 81_000))).toBe(59 * 60_000 - 1000);
  expect(remainingMs(tickClock(clock, 86_400_000))).toBe(59 * 60_000);
  expect(remainingMs(tickClock(clock, 0))).toBe(59 * 60_000);
  expect(remainingMs(extendClock(clock))).toBe(74 * 60_000);
});
