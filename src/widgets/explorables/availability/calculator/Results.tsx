/** The calculator's output: the formula, the result, its availability class and the requirements of the next class. */
import type { JSX } from 'preact';
import type { CalculatorResult } from '../../../../course/models/calculator.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { InlineMarkdown } from '../../../ui/text/InlineMarkdown.tsx';
import { Ruler } from '../nines-ruler/Ruler.tsx';
import type { CalculatorState } from './comparison.ts';
import { Formula } from './Formula.tsx';
import { adviceText, assumptionText, summarize, summarizeBefore } from './sentences.ts';
import { calculatorTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly state: CalculatorState;
  readonly view: CalculatorResult;
}

export function Results({ lang, state, view }: Props): JSX.Element {
  const text = calculatorTexts(lang);
  const now = summarize(lang, state, view);
  const before = summarizeBefore(lang, state);
  const step = view.steps.at(-1);
  const figure = (key: 'result' | 'downtime', label: string): JSX.Element => (
    <dl class={`calc-figure calc-${key}`}>
      <dt>{label}</dt>
      <dd class="calc-now">{now[key]}</dd>
      <dd class="calc-before">{before && text('before', { value: before[key] })}</dd>
    </dl>
  );
  return (
    <>
      <div class="calc-figures">
        {step && <Formula lang={lang} step={step} />}
        {figure('result', text(`result.${state.sought}`))}
        {figure('downtime', text('annual'))}
      </div>
      <Ruler
        lang={lang}
        unavailability={now.unavailability}
        before={before?.unavailability}
        year={state.year}
      />
      <p class="calc-advice">
        <InlineMarkdown text={adviceText(lang, state, view)} />
      </p>
      <p class="widget-note calc-assumptions">{assumptionText(lang, state)}</p>
    </>
  );
}
