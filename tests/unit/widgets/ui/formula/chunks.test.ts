import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  complement,
  difference,
  type Expression,
  evaluateExpression,
  number,
  power,
  product,
  quotient,
  sum,
} from '#availability/expression.ts';
import { binomialTerms, chunksOf } from '#widgets/ui/formula/chunks.ts';
import { precedenceOf } from '#widgets/ui/formula/precedence.ts';

/** Writes the chunks as an arithmetic expression that `evaluateArithmetic` can evaluate. */
function toArithmetic(expression: Expression): string {
  return chunksOf(expression)
    .map(({ operator, open, expression: inner, close }) => {
      const sign = { '·': '*', '−': '-' }[operator] ?? operator;
      return `${sign}${'('.repeat(open)}(${evaluateExpression(inner)})${')'.repeat(close)}`;
    })
    .join(' ');
}

const { expression } = fc.letrec<{ expression: Expression; parts: Expression[] }>((tie) => ({
  expression: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    fc.integer({ min: 1, max: 9 }).map(number),
    tie('parts').map((parts) => sum(...parts)),
    tie('parts').map((parts) => product(...parts)),
    tie('parts').map(([left = number(1), right = number(2)]) => difference(left, right)),
    tie('parts').map(([left = number(1)]) => quotient(left, number(3))),
    tie('parts').map(([base = number(1)]) => power(base, 2)),
  ),
  parts: fc.array(tie('expression'), { minLength: 1, maxLength: 3 }),
}));

/** Evaluates `+ - * ( )` and numbers with the usual precedence. */
function evaluateArithmetic(line: string): number {
  const tokens = line.match(/[-+*()]|[\d.e]+(?:e-\d+)?/gu) ?? [];
  let at = 0;
  const factor = (): number => {
    const token = tokens[at++];
    if (token === '-') return -factor();
    if (token !== '(') return Number(token);
    const value = total();
    at++;
    return value;
  };
  const term = (): number => {
    let value = factor();
    while (tokens[at] === '*') {
      at++;
      value *= factor();
    }
    return value;
  };
  const total = (): number => {
    let value = term();
    while (tokens[at] === '+' || tokens[at] === '-') value += tokens[at++] === '+' ? term() : -term();
    return value;
  };
  return total();
}

describe('a formula in chunks', () => {
  it('keeps its value, with brackets where they are needed', async () => {
    await fc.assert(
      fc.property(expression, (tree) => {
        const expected = evaluateExpression(tree);
        // The rounding error of terms that cancel depends on the order of evaluation.
        const size = Math.max(1, Math.abs(expected));
        expect(evaluateArithmetic(toArithmetic(tree)) / size).toBeCloseTo(expected / size, 6);
      }),
    );
  });

  it('breaks 1 − (a + b·c) before each operator', () => {
    const tree = complement(sum(number(2), product(number(3), number(4))));
    expect(toArithmetic(tree)).toBe('(1) -((2) +(3) *(4))');
  });

  it('does not bracket what binds tightly', () => {
    expect(precedenceOf(product(sum(number(1), number(2))))).toBe(1);
    expect(toArithmetic(product(number(2), complement(number(1))))).toBe('(2) *((1) -(1))');
  });

  it('expands k of n into terms with the same sum', () => {
    const binomial = { kind: 'binomial-sum', required: 2, count: 3, probability: number(0.9) } as const;
    expect(binomialTerms(binomial)).toHaveLength(2);
    expect(evaluateExpression(sum(...binomialTerms(binomial)))).toBeCloseTo(evaluateExpression(binomial), 12);
  });
});
