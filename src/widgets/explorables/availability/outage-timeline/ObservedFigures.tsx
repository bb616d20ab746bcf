/**
 * Shows the availability, MTTF and MTTR measured on the reader's outage timeline, and compares the availability under
 * the two definitions of MTBF.
 */

import { yearHours } from '#availability/downtime.ts';
import { formatHours } from '#availability/notation/duration.ts';
import { exact, formatNumber } from '#availability/notation/format-number.ts';
import { formatAvailability } from '#availability/notation/percent.ts';
import type { Readings, TimelineView } from '#course/models/outage-timeline/model.ts';
import { Figures, FormulaStep, useLang } from '../../../authoring.ts';
import { hoursText } from './summary.ts';
import { timelineTexts } from './texts.ts';

export function ObservedFigures({ view }: { readonly view: TimelineView }) {
  const lang = useLang();
  const text = timelineTexts(lang);
  const { observed } = view;
  const hours = (value: number | undefined) => (value === undefined ? text('none') : hoursText(value, lang));
  const facts = [
    ['availability', formatAvailability(observed.unavailability, lang)],
    ['failures', formatNumber(observed.failures, lang, exact)],
    ['mttf', hours(observed.mttfHours)],
    ['mttr', hours(observed.mttrHours)],
  ] as const;
  return <Figures class="tl-facts" figures={facts.map(([term, value]) => [text(term), value])} />;
}

/**
 * Computes the availability from one stated MTBF twice: by the intended definition (`asMeant`) and by the other one
 * (`misread`). The definitions differ in whether the MTBF includes the repair time.
 */
export function MtbfComparison({ readings }: { readonly readings: Readings }) {
  const lang = useLang();
  const text = timelineTexts(lang);
  const { asMeant, misread } = readings;
  const mtbf = hoursText(readings.statedMtbfHours, lang);
  if (!misread)
    return (
      <div class="tl-readings">
        <p>{text('asMeant', { mtbf })}</p>
        <FinalStep result={asMeant} />
        <p>{text('misreadImpossible', { mtbf })}</p>
      </div>
    );
  const difference = Math.abs(misread.unavailability - asMeant.unavailability) * yearHours.common;
  return (
    <div class="tl-readings">
      <p>{text('asMeant', { mtbf })}</p>
      <FinalStep result={asMeant} />
      <p>{text('misread', { mtbf })}</p>
      <FinalStep result={misread} />
      <p class="widget-subtitle">{text('difference', { difference: formatHours(difference, lang) })}</p>
    </div>
  );
}

/** Shows the last step of the calculation, which yields the availability. */
function FinalStep({ result }: { readonly result: Readings['asMeant'] }) {
  const step = result.steps.at(-1);
  return step ? <FormulaStep step={step} /> : null;
}
