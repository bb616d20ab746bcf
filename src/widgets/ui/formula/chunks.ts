/** Cuts a formula at its operators, so that a long one wraps like text instead of running out of the page. */
import {
  combinations,
  complement,
  type Expression,
  number,
  power,
  product,
} from '#availability/expression.ts';
import { precedenceOf } from './precedence.ts';

/** A piece that stays together: operator, opening brackets, expression, closing brackets. */
export interface Chunk {
  readonly operator: string;
  readonly open: number;
  readonly expression: Expression;
  readonly close: number;
}

/** Returns the chunks of an expression in reading order. `precedence` is that of the enclosing operator. */
export function chunksOf(expression: Expression, precedence = 0): readonly Chunk[] {
  const chunks = flatChunks(expression);
  return precedenceOf(expression) < precedence ? bracketed(chunks) : chunks;
}

function flatChunks(expression: Expression): readonly Chunk[] {
  switch (expression.kind) {
    case 'sum':
      return joined('+', expression.of, 1);
    case 'product':
      return joined('·', expression.of, 2);
    case 'binomial-sum':
      return joined('+', binomialTerms(expression), 1);
    case 'difference':
      return [...chunksOf(expression.left, 1), ...withLeadingOperator('−', chunksOf(expression.right, 2))];
    default:
      return [{ operator: '', open: 0, expression, close: 0 }];
  }
}

function joined(operator: string, parts: readonly Expression[], precedence: number): readonly Chunk[] {
  return parts.flatMap((part, index) => {
    const chunks = chunksOf(part, precedence);
    return index === 0 ? chunks : withLeadingOperator(operator, chunks);
  });
}

function withLeadingOperator(operator: string, chunks: readonly Chunk[]): readonly Chunk[] {
  return chunks.map((chunk, index) => (index === 0 ? { ...chunk, operator } : chunk));
}

function bracketed(chunks: readonly Chunk[]): readonly Chunk[] {
  const last = chunks.length - 1;
  return chunks.map((chunk, index) => ({
    ...chunk,
    open: chunk.open + (index === 0 ? 1 : 0),
    close: chunk.close + (index === last ? 1 : 0),
  }));
}

type Binomial = Extract<Expression, { kind: 'binomial-sum' }>;

/**
 * Returns the terms of Σ C(n,i)·pⁱ·(1−p)ⁿ⁻ⁱ. For a small n, writing them out is shorter than the Σ sign with its
 * limits.
 */
export function binomialTerms({ required, count, probability }: Binomial): readonly Expression[] {
  return Array.from({ length: count - required + 1 }, (_, index) => {
    const working = required + index;
    const all = raised(probability, working);
    if (working === count) return all;
    return product(
      number(combinations(count, working)),
      all,
      raised(complement(probability), count - working),
    );
  });
}

function raised(base: Expression, exponent: number): Expression {
  return exponent === 1 ? base : power(base, exponent);
}
