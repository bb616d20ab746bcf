/** One of the calculator's fields, above a line that says whether its value is calculated and what it was before. */
import type { ComponentChildren, HTMLAttributes } from 'preact';
import type { Sought } from '#course/models/calculator.ts';
import { chooseSought } from './entry.ts';
import type { PartProps } from './props.ts';
import { calculatorTexts } from './texts.ts';

interface Props extends Pick<PartProps, 'lang' | 'linked'> {
  readonly name: string;
  /** Offers to make this the calculated quantity. */
  readonly quantity?: Sought;
  readonly detail?: string | undefined;
  readonly before?: string | undefined;
  /** A button at the end of the line. */
  readonly action?: ComponentChildren;
  readonly listeners?: HTMLAttributes<HTMLDivElement>;
  readonly children: ComponentChildren;
}

export function Cell({ lang, linked, name, quantity, detail, before, action, listeners, children }: Props) {
  const text = calculatorTexts(lang);
  const isCalculated = linked.settings.sought === quantity;
  const chosen = quantity && chooseSought(linked.settings, quantity);
  return (
    <div class={`calc-cell calc-${name}`} data-calculated={isCalculated} {...listeners}>
      {children}
      <p class="calc-line">
        {quantity && (
          <label class="calc-tag">
            <input
              type="radio"
              name={`${linked.id}-sought`}
              checked={isCalculated}
              disabled={!chosen && !isCalculated}
              onChange={() => chosen && linked.change(chosen)}
            />
            {text(isCalculated ? 'calculated' : 'calculate')}
            <span class="sr-only">
              : {quantity === 'availability' ? text(quantity) : quantity.toUpperCase()}
            </span>
          </label>
        )}{' '}
        {detail && <span class="calc-detail">{detail}</span>}{' '}
        {before && <span class="calc-before">{text('before', { value: before })}</span>} {action}
      </p>
    </div>
  );
}
