/**
 * The cases that a presenter's clicker steps through: the initial values, a slow repair, and four nines. A slide
 * compares their downtimes as bars.
 */
import type { JSX } from 'preact';
import { formatHours, spellDuration } from '#availability/notation/duration.ts';
import { type CalculatorSettings, calculate } from '#course/models/calculator/model.ts';
import { shownTime } from '#course/models/calculator/values.ts';
import { ClickerSteps, InlineMarkdown, useLang } from '../../../authoring.ts';
import { applyEntry } from './entry.ts';
import { isSameCalculation, settingsOf } from './fields.ts';
import type { PartProps } from './props.ts';
import { summarize } from './sentences.ts';
import { calculatorPresets } from './settings.ts';
import './slide.css';
import { calculatorTexts } from './texts.ts';

export function Steps({
  linked,
  initial,
}: PartProps & { readonly initial: CalculatorSettings }): JSX.Element {
  const lang = useLang();
  const text = calculatorTexts(lang);
  const slow = calculatorPresets['slow-repair'];
  const fourNines = settingsOf(applyEntry(initial, { of: 'availability', value: 0.9999 }));
  const steps = [initial, ...(isSameCalculation(slow, initial) ? [] : [slow]), fourNines];
  const at = steps.findIndex((step) => isSameCalculation(step, linked.settings));
  const cases = steps.flatMap((step) => {
    const view = calculate(step);
    return view.kind === 'result' ? { step, view } : [];
  });
  const longest = Math.max(...cases.map(({ view }) => view.annualHours));
  return (
    <>
      <ClickerSteps values={steps} current={steps[at]} onChange={linked.change} />
      <figure class="calc-cases" hidden={at < 0}>
        <figcaption>{text('cases', { mtbf: spellDuration(initial.mtbf, lang) })}</figcaption>
        {cases.map(({ step, view }, index) => (
          <p key={index} aria-current={index === at}>
            <span>
              <InlineMarkdown
                text={text(step.sought === 'mttr' ? 'case.goal' : 'case.mttr', {
                  ...summarize(lang, step, view),
                  mttr: spellDuration(shownTime('mttr', step), lang),
                })}
              />
            </span>{' '}
            <strong class="calc-bar" style={{ '--share': view.annualHours / longest }}>
              {formatHours(view.annualHours, lang)}
            </strong>
          </p>
        ))}
      </figure>
    </>
  );
}
