/** One line of a computation: symbol = formula = formula with numbers = result. */
import { type Expression, type Quantity, quantity } from '#availability/expression.ts';
import type { CalculationStep } from '#availability/step.ts';
import { useLang } from '../frame/lang.ts';
import { chunksOf } from './chunks.ts';
import { ExpressionMath, QuantityMath, type Shown } from './ExpressionMath.tsx';
import './formula.css';
import { resultText } from './quantity-text.ts';

interface Props {
  readonly step: CalculationStep;
  /** Replaces the step's own symbol on the left-hand side, for example with a group of a block diagram. */
  readonly subject?: Quantity;
}

export function FormulaStep({ step, subject }: Props) {
  const lang = useLang();
  const left = subject ?? quantity(step.symbol, step.value, step.unit);
  return (
    <div class="formula">
      <math>
        <QuantityMath shown="symbols" quantity={left} />
        <mo>=</mo>
      </math>{' '}
      <Line shown="symbols" expression={step.expression} />
      <Equals />
      <Line shown="numbers" expression={step.expression} />
      <Equals />
      <strong class="formula-result">{resultText(step, lang)}</strong>
    </div>
  );
}

function Equals() {
  return (
    <>
      {' '}
      <math>
        <mo>=</mo>
      </math>{' '}
    </>
  );
}

/** Renders an expression as one `<math>` element per chunk, so that the line can wrap between chunks. */
function Line({ shown, expression }: { shown: Shown; expression: Expression }) {
  return (
    <>
      {chunksOf(expression).map((chunk, index) => (
        <span key={String(index)}>
          <math>
            {chunk.operator ? (
              <mo lspace="0.1em" rspace="0.25em">
                {chunk.operator}
              </mo>
            ) : null}
            {chunk.open > 0 ? <mo>{'('.repeat(chunk.open)}</mo> : null}
            <ExpressionMath shown={shown} expression={chunk.expression} />
            {chunk.close > 0 ? <mo>{')'.repeat(chunk.close)}</mo> : null}
          </math>{' '}
        </span>
      ))}
    </>
  );
}
