/** Shows the availability formula in symbols, with the reader's numbers, and with its result. */
import type { JSX } from 'preact';
import type { Expression } from '#availability/expression.ts';
import { repairOf } from '#course/models/calculator/values.ts';
import { ExpressionMath, useLang } from '../../../authoring.ts';
import type { ResultProps } from './props.ts';
import { summarize } from './sentences.ts';

/**
 * Relabels MTTF as MTBF in an expression. The model calls the operating time MTTF, but the input field and the lesson
 * call it MTBF.
 */
function withMtbf(expression: Expression): Expression {
  switch (expression.kind) {
    case 'quantity':
      return expression.symbol === 'MTTF' ? { ...expression, symbol: 'MTBF' } : expression;
    case 'sum':
    case 'product':
      return { ...expression, of: expression.of.map(withMtbf) };
    case 'difference':
    case 'quotient':
      return { ...expression, left: withMtbf(expression.left), right: withMtbf(expression.right) };
    default:
      return expression;
  }
}

export function Formula({ linked: { settings }, view }: ResultProps): JSX.Element | null {
  const lang = useLang();
  const expression = repairOf(settings).steps.at(-1)?.expression;
  if (!expression) return null;
  return (
    <div class="calc-formula">
      <math>
        <ExpressionMath shown="symbols" expression={withMtbf(expression)} />
        <mo>=</mo>
      </math>
      <math>
        <ExpressionMath shown="numbers" expression={expression} />
      </math>
      <math>
        {/* A calculated time is rounded. */}
        <mo>{settings.sought === 'availability' ? '=' : '≈'}</mo>
        <mn class="calc-result">{summarize(lang, settings, view).availability}</mn>
      </math>
    </div>
  );
}
