/** One of the calculator's fields, above a line that says whether its value is calculated and what it was before. */
import type { ComponentChildren, HTMLAttributes } from 'preact';
import type { Lang } from '../../../../i18n/language.ts';
import { calculatorTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly name: string;
  readonly isCalculated?: boolean;
  readonly detail?: string | undefined;
  readonly before?: string | undefined;
  /** A button at the end of the line. */
  readonly action?: ComponentChildren;
  readonly listeners: HTMLAttributes<HTMLDivElement>;
  readonly children: ComponentChildren;
}

export function Cell({ lang, name, isCalculated, detail, before, action, listeners, children }: Props) {
  const text = calculatorTexts(lang);
  return (
    <div class={`calc-cell calc-${name}`} data-calculated={isCalculated} {...listeners}>
      {children}
      <p class="calc-line">
        {isCalculated && <span class="calc-tag">{text('calculated')}</span>}{' '}
        {detail && <span class="calc-detail">{detail}</span>}{' '}
        {before && <span class="calc-before">{text('before', { value: before })}</span>} {action}
      </p>
    </div>
  );
}
