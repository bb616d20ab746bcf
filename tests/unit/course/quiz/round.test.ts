import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseJson } from '#course/base/json.ts';
import type { Answer } from '#course/quiz/grade.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import {
  currentQuestionId,
  type Round,
  scoreOf,
  startRound,
  withAnswer,
  withNext,
  withRetry,
  wrongIds,
} from '#course/quiz/round.ts';
import { parseRound, toSavedRound, withKnownQuestions } from '#course/quiz/saved-round.ts';
import { retiredBank } from '#site/quizzes/bank.ts';

const bank = byKey(retiredBank('de'));
const formatRound = (round: Round) => JSON.stringify(toSavedRound(round));
const parseText = (text: string | null) => parseRound(text === null ? undefined : parseJson(text));
const ids = [...bank.keys()];

/** A complete answer to any question of the bank, either right or wrong. */
function answerTo(question: LocalQuestion, isRight: boolean): Answer {
  const turned = (count: number) =>
    Array.from({ length: count }, (_, at) => (isRight ? at : (at + 1) % count));
  switch (question.type) {
    case 'numeric':
      return { kind: 'number', typed: String(isRight ? question.value : -987.5) };
    case 'order':
      return { kind: 'order', order: turned(question.items.length) };
    case 'match':
      return { kind: 'match', rights: turned(question.pairs.length) };
    default:
      return {
        kind: 'choice',
        chosen: question.options.flatMap(({ right }, at) => (right === isRight ? [at] : [])),
      };
  }
}

function present(round: Round): LocalQuestion {
  const question = bank.get(currentQuestionId(round) ?? '');
  if (!question) throw new Error('the pass is over');
  return question;
}

/** Answers the whole pass; `isRight` decides for each question. */
function play(start: Round, isRight: (id: string) => boolean): Round {
  let round = start;
  while (currentQuestionId(round) !== undefined) {
    const question = present(round);
    round = withNext(withAnswer(round, question, answerTo(question, isRight(question.id))));
  }
  return round;
}

const seeds = fc.integer({ min: -(2 ** 31), max: 2 ** 31 - 1 });

describe('a round', () => {
  it('repeats only the wrongly answered questions, until none are left', async () => {
    await fc.assert(
      fc.property(seeds, fc.subarray(ids), (seed, wrong) => {
        const first = play(startRound(ids, seed), (id) => !wrong.includes(id));
        expect([...wrongIds(first, bank)].sort()).toEqual([...wrong].sort());
        const again = withRetry(first, bank);
        if (wrong.length === 0) {
          expect(again).toBe(first);
          return;
        }
        expect([...again.queue].sort()).toEqual([...wrong].sort());
        const second = play(again, () => true);
        expect(wrongIds(second, bank)).toEqual([]);
        expect(withRetry(second, bank)).toBe(second);
        expect([...second.missed].sort()).toEqual([...wrong].sort());
      }),
      { numRuns: 30 },
    );
  });

  it('neither counts an empty answer nor advances without one', () => {
    const round = startRound(['M2-Q1'], 1);
    const empty = withAnswer(round, present(round), { kind: 'number', typed: ' ' });
    expect(empty).toBe(round);
    expect(withNext(round)).toBe(round);
  });

  it('keeps the first answer and ignores one to another question', () => {
    const round = startRound(['M2-Q1', 'M2-Q2'], 1);
    const question = present(round);
    const wrong = withAnswer(round, question, answerTo(question, false));
    expect(withAnswer(wrong, question, answerTo(question, true))).toBe(wrong);
    const other = [...bank.values()].find(({ id }) => !round.queue.includes(id));
    expect(other && withAnswer(round, other, answerTo(other, true))).toBe(round);
  });

  it('does not begin the next pass before this one is over', () => {
    const round = startRound(['M2-Q1', 'M2-Q2'], 1);
    const question = present(round);
    const begun = withAnswer(round, question, answerTo(question, false));
    expect(withRetry(begun, bank)).toBe(begun);
  });

  it('has a score once the first pass is answered, which a retry does not change', () => {
    const start = startRound(['M2-Q1', 'M2-Q7', 'M2-Q5'], 3);
    const first = play(start, (id) => id !== 'M2-Q7');
    expect(scoreOf(start)).toBeUndefined();
    expect(scoreOf(first)).toEqual({ right: 2, total: 3 });
    expect(scoreOf(play(withRetry(first, bank), () => true))).toEqual({ right: 2, total: 3 });
  });
});

describe('a saved round', () => {
  it('is restored unchanged at any point', async () => {
    await fc.assert(
      fc.property(seeds, fc.nat(40), fc.subarray(ids), (seed, steps, wrong) => {
        let round = startRound(ids, seed);
        for (let step = 0; step < steps; step++) {
          const question = present(round);
          const isRight = !wrong.includes(question.id);
          round = withAnswer(round, question, answerTo(question, isRight));
          if (step < steps - 1) round = withNext(round);
        }
        expect(parseText(formatRound(round))).toEqual({ kind: 'found', round });
      }),
      { numRuns: 40 },
    );
  });

  const whole = formatRound(play(startRound(['M2-Q1', 'M2-Q6'], 1), () => false));

  it.each([
    ['nothing', null, 'none'],
    ['half a text', whole.slice(0, 40), 'damaged'],
    ['another thing', '42', 'damaged'],
    ['a later version', whole.replace('"version":1', '"version":2'), 'newer'],
    ['no version', whole.replace('"version":1', '"v":1'), 'damaged'],
    ['a place after the end', whole.replace('"at":2', '"at":3'), 'damaged'],
    ['an answer that was never given', whole.replace('"at":2', '"at":0'), 'damaged'],
  ])('is recognised as unusable: %s', (_, text, kind) => {
    expect(parseText(text).kind).toBe(kind);
  });

  it.each(['M2-Q99', 'M2-Q7'])('loses only the answer that no longer fits (%s)', (other) => {
    const { round } = JSON.parse(whole.replaceAll('M2-Q6', other));
    expect(withKnownQuestions(round, bank)).toEqual(play(startRound(['M2-Q1'], 1), () => false));
  });

  it('never throws, whatever the storage holds', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.string(),
          fc.json(),
          fc.nat(whole.length - 2).map((at) => `${whole.slice(0, at)}}`),
        ),
        (text) => {
          expect(parseText(text).kind).not.toBe('found');
        },
      ),
    );
  });
});
