/** Shows the calculator's formula in symbols and with the reader's numbers, up to the equals sign before the result. */
import type { JSX } from 'preact';
import type { Expression } from '../../../../availability/expression.ts';
import type { CalculationStep } from '../../../../availability/step.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { ExpressionMath } from '../../../ui/formula/ExpressionMath.tsx';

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
    case 'quotient':
      return { ...expression, left: withMtbf(expression.left), right: withMtbf(expression.right) };
    default:
      return expression;
  }
}

export function Formula({
  lang,
  step,
}: {
  readonly lang: Lang;
  readonly step: CalculationStep;
}): JSX.Element {
  return (
    <div class="calc-formula">
      <math>
        <ExpressionMath lang={lang} shown="symbols" expression={withMtbf(step.expression)} />
        <mo>=</mo>
      </math>
      <math>
        <ExpressionMath lang={lang} shown="numbers" expression={step.expression} />
        <mo class="calc-equals">{step.unit === 'hours' ? '≈' : '='}</mo>
      </math>
    </div>
  );
}
