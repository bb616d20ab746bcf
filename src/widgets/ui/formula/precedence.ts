import type { Expression } from '#availability/expression.ts';

/**
 * Returns an expression's operator precedence: sums 1, products 2, powers 3, and 4 for terms that never need
 * brackets.
 */
export function precedenceOf(expression: Expression): number {
  switch (expression.kind) {
    case 'sum':
    case 'difference':
      return 1;
    case 'product': {
      const [only] = expression.of;
      return expression.of.length === 1 && only ? precedenceOf(only) : 2;
    }
    case 'binomial-sum':
      return 2;
    case 'power':
      return 3;
    case 'number':
    case 'quantity':
    case 'quotient':
    case 'minimum':
    case 'at-least':
      return 4;
  }
}
