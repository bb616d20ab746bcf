/** awk's operators on numbers. */
import { GnuError } from '../gnu.ts';

/** Whether a comparison result (negative, 0 or positive) satisfies the operator. */
export function satisfiesComparison(operator: string, order: number): boolean {
  if (operator === '<') return order < 0;
  if (operator === '<=') return order <= 0;
  if (operator === '>') return order > 0;
  if (operator === '>=') return order >= 0;
  return (order === 0) === (operator === '==');
}

/** Applies an arithmetic operator to two numbers. */
export function calculate(operator: string, left: number, right: number): number {
  if ((operator === '/' || operator === '%') && right === 0)
    throw new GnuError('line 1: division by zero', 2);
  if (operator === '+') return left + right;
  if (operator === '-') return left - right;
  if (operator === '*') return left * right;
  if (operator === '/') return left / right;
  return operator === '%' ? left % right : left ** right;
}
