import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { grade } from '#course/quiz/grade.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import { retiredBank } from '#site/quizzes/bank.ts';
import {
  blankAnswer,
  typedText,
  ungradableMessage,
  valueText,
  withMove,
  withOption,
  withPair,
} from '#widgets/study/quiz/model.ts';

const RELEASED = byKey(retiredBank('de'));

const order = fc.uniqueArray(fc.nat(9), { minLength: 3, maxLength: 8 });

describe('choosing', () => {
  it('replaces a single choice, and toggles a multiple choice', () => {
    expect(withOption([2], 0, false)).toEqual({ kind: 'choice', chosen: [0] });
    expect(withOption([2], 0, true)).toEqual({ kind: 'choice', chosen: [2, 0] });
    expect(withOption([2, 0], 2, true)).toEqual({ kind: 'choice', chosen: [0] });
  });
});

describe('moving a step', () => {
  it('keeps every step and puts the moved one at its target position', async () => {
    await fc.assert(
      fc.property(order, fc.nat(), fc.nat(), (steps, some, other) => {
        const [from, to] = [some % steps.length, other % steps.length];
        const moved = withMove(steps, from, to);
        if (moved.kind !== 'order') return expect.unreachable();
        expect([...moved.order].sort()).toEqual([...steps].sort());
        expect(moved.order[to]).toBe(steps[from]);
      }),
    );
  });

  it('does nothing beyond the ends', () => {
    expect(withMove([3, 1, 2], 0, -1)).toEqual({ kind: 'order', order: [3, 1, 2] });
    expect(withMove([3, 1, 2], 2, 3)).toEqual({ kind: 'order', order: [3, 1, 2] });
  });
});

describe('pairing', () => {
  it('changes one pair and keeps the others', () => {
    expect(withPair([1, -1, 0], 1, 0)).toEqual({ kind: 'match', rights: [1, 0, 0] });
    expect(withPair([1, -1, 0], 0, -1)).toEqual({ kind: 'match', rights: [-1, -1, 0] });
  });
});

describe('a blank answer', () => {
  it.each(['M2-Q1', 'M0-Q1', 'M0-Q8', 'M0-Q6'])('to %s is graded as unclear', (id) => {
    const question = RELEASED.get(id);
    const graded = grade(question, blankAnswer(question, 1), 'de');
    expect(graded.verdict).toBe('unclear');
    expect(ungradableMessage(question, graded, 'de')).toMatch(/\.$/);
  });

  it('to an ordering question is never the solution', async () => {
    const question = RELEASED.get('M1-Q3');
    await fc.assert(
      fc.property(fc.integer(), (seed) => {
        expect(grade(question, blankAnswer(question, seed), 'de').verdict).toBe('wrong');
      }),
    );
  });
});

it('adds the unit to a typed number only if it has none', () => {
  expect(typedText(' 8,76 ', 'h')).toBe('8,76\u00a0h');
  expect(typedText('90 min', 'h')).toBe('90 min');
  expect(typedText(' ', 'h')).toBe('');
});

describe('valueText', () => {
  it('formats the number and unit for the language', () => {
    expect(valueText(99.9696, '%', 'de')).toBe('99,9696\u202f%');
    expect(valueText(5278, 'h', 'en')).toBe('5,278\u00a0h');
    expect(valueText(225, '', 'de')).toBe('225');
  });
});
