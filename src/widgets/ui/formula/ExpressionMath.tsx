/** Draws a formula tree as MathML: readable on the page and by assistive technology. */
import { type ComponentChild, Fragment } from 'preact';
import type { Expression, Quantity } from '#availability/expression.ts';
import { exact, formatNumber } from '#availability/notation/format-number.ts';
import { sharedTexts } from '../controls/texts.ts';
import { useLang } from '../frame/lang.ts';
import { binomialTerms } from './chunks.ts';
import { precedenceOf } from './precedence.ts';
import { quantityText } from './quantity-text.ts';

/** Whether to show symbols (MTTF) or their values (26,280 h). */
export type Shown = 'symbols' | 'numbers';

export interface MathProps {
  readonly shown: Shown;
  readonly expression: Expression;
}

export function ExpressionMath({ shown, expression }: MathProps) {
  const lang = useLang();
  const part = (inner: Expression, outerPrecedence = 0) => (
    <Bracketed shown={shown} expression={inner} binding={outerPrecedence} />
  );
  switch (expression.kind) {
    case 'number':
      return <mn>{formatNumber(expression.value, lang, exact)}</mn>;
    case 'quantity':
      return <QuantityMath shown={shown} quantity={expression} />;
    case 'sum':
      return <Joined operator="+" parts={expression.of.map((inner) => part(inner, 1))} />;
    case 'product':
      return <Joined operator="·" parts={expression.of.map((inner) => part(inner, 2))} />;
    case 'difference':
      return <Joined operator="−" parts={[part(expression.left, 1), part(expression.right, 2)]} />;
    case 'quotient':
      return (
        <mfrac>
          <mrow>{part(expression.left)}</mrow>
          <mrow>{part(expression.right)}</mrow>
        </mfrac>
      );
    case 'power':
      return (
        <msup>
          <mrow>{part(expression.base, 4)}</mrow>
          <mn>{expression.exponent}</mn>
        </msup>
      );
    case 'binomial-sum':
      return <Joined operator="+" parts={binomialTerms(expression).map((term) => part(term, 1))} />;
    case 'minimum':
      return <Minimum parts={expression.of.map((inner) => part(inner))} />;
    case 'at-least':
      return (
        <mrow>
          <mi>{sharedTexts(lang)('probability')}</mi>
          <mo>(</mo>
          <mtext>
            {sharedTexts(lang)('atLeastOf', { required: expression.required, count: expression.of.length })}
          </mtext>
          <mo>)</mo>
        </mrow>
      );
  }
}

/** Adds brackets if the enclosing operator has higher precedence. */
function Bracketed({ binding: outerPrecedence, ...math }: MathProps & { readonly binding: number }) {
  const inner = <ExpressionMath {...math} />;
  if (precedenceOf(math.expression) >= outerPrecedence) return inner;
  return (
    <mrow>
      <mo>(</mo>
      {inner}
      <mo>)</mo>
    </mrow>
  );
}

function Joined({
  operator,
  parts,
}: {
  readonly operator: string;
  readonly parts: readonly ComponentChild[];
}) {
  return (
    <mrow>
      {parts.map((part, index) => (
        <Fragment key={String(index)}>
          {index > 0 ? <mo>{operator}</mo> : null}
          {part}
        </Fragment>
      ))}
    </mrow>
  );
}

function Minimum({ parts }: { readonly parts: readonly ComponentChild[] }) {
  return (
    <mrow>
      <mi>min</mi>
      <mo>(</mo>
      <Joined operator=";" parts={parts} />
      <mo>)</mo>
    </mrow>
  );
}

interface QuantityProps {
  readonly shown: Shown;
  readonly quantity: Quantity;
}

export function QuantityMath({ shown, quantity }: QuantityProps) {
  const lang = useLang();
  if (shown === 'numbers') return <mn>{quantityText(quantity, lang)}</mn>;
  const symbol = <mi mathvariant={quantity.symbol.length > 1 ? 'normal' : undefined}>{quantity.symbol}</mi>;
  if (quantity.of === undefined) return symbol;
  return (
    <msub>
      {symbol}
      <mtext>{quantity.of}</mtext>
    </msub>
  );
}
