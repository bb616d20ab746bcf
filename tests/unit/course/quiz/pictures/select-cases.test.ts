/** Selects and draws the cases of a made-up type of question, whose only fact is a number. */
import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { caseKey, drawCase, factsOfKey, familyOfKey, pictureQuestion } from '#course/quiz/pictures/entry.ts';
import { selectCases } from '#course/quiz/pictures/select-cases.ts';

const isEven = ({ number }) => number % 2 === 0;
const family = {
  schema: z.object({ number: z.number() }),
  ask: (facts) => ({
    options: [
      { id: 'even', text: 'Even', right: isEven(facts) },
      { id: 'odd', text: 'Odd', right: !isEven(facts) },
    ],
  }),
  twin: ({ number }) => ({ facts: { number: number + 1 }, label: 'One more' }),
};
const source = {
  family,
  draw: (_, random) => ({ number: random.int(0, 999) }),
  shape: () => '',
  brokenParts: () => 0,
};

describe('the selected cases', () => {
  it('are 80 different ones, the same each time, and others at each level', () => {
    const cases = selectCases(source, 1);
    expect(new Set(cases.map(({ number }) => number)).size).toBe(80);
    expect(selectCases(source, 1)).toEqual(cases);
    expect(selectCases(source, 2)).not.toEqual(cases);
  });

  it('begin with one of each shape', () => {
    const shape = ({ number }) => String(number % 10);
    expect(
      new Set(
        selectCases({ ...source, shape }, 1)
          .slice(0, 10)
          .map(shape),
      ).size,
    ).toBe(10);
  });

  it('do not reward an answer that is usually right', () => {
    const draw = (_, random) => ({ number: 2 * random.int(0, 999) + Number(random.int(0, 9) === 0) });
    expect(selectCases({ ...source, draw }, 1).filter(isEven).length).toBeLessThanOrEqual(45);
  });

  it('do not give the answer away by the number of broken parts', () => {
    const cases = selectCases({ ...source, brokenParts: (facts) => Number(isEven(facts)) }, 1);
    expect(cases).toHaveLength(2);
  });

  it.each([
    ['is missing', () => undefined],
    ['has the same answer', (facts) => ({ facts })],
  ])('leave out a case whose twin %s', (_, twin) => {
    expect(selectCases({ ...source, family: { ...family, twin } }, 1)).toEqual([]);
  });
});

describe('the key of a case', () => {
  const entry = { id: 'M7-P1', family: 'pool', lesson: 'L7.1', anchor: '', only: {}, example: 'example' };
  const cases = {
    1: [{ number: 1 }],
    2: [2, 3].map((number) => ({ number, kind: `kind ${number}` })),
    3: [],
  };

  it('holds its type and its facts, and leads to the question with its twin', () => {
    const key = caseKey(entry, { number: 4 });
    expect(familyOfKey(key)).toBe('pool');
    expect(pictureQuestion(key, entry, family, 'en')).toMatchObject({
      id: key,
      facts: { number: 4 },
      twin: { key: caseKey(entry, { number: 5 }), label: 'One more' },
    });
  });

  it.each(['M7-Q1', 'M7-P1~pool-ey', caseKey(entry, { number: 'four' })])('%s has no facts', (key) => {
    expect(factsOfKey(key, family)).toBeUndefined();
  });

  it('is drawn from the cases of the level that fit the entry, or else is the example', () => {
    const drawn = (only, level) =>
      new Set(Array.from({ length: 12 }, (_, seed) => drawCase({ ...entry, only }, cases, level, seed)));
    const keys = cases[2].map((facts) => caseKey(entry, facts));
    expect(drawn({}, 2)).toEqual(new Set(keys));
    expect(drawn({ kind: 'kind 3' }, 2)).toEqual(new Set([keys[1]]));
    expect(drawn({ kind: 'kind 3', other: 'x' }, 2)).toEqual(new Set(['example']));
    expect(drawn({}, 3)).toEqual(new Set(['example']));
  });
});
