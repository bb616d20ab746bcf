/** The calculator's collapsible definitions of the MTBF and the year. */
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { yearHours } from '../../../../availability/downtime.ts';
import { formatHours } from '../../../../availability/notation/duration.ts';
import { formatAvailability } from '../../../../availability/notation/percent.ts';
import {
  type CalculatorSettings,
  type CalculatorView,
  conventions,
  yearLengths,
} from '../../../../course/models/calculator.ts';
import { Choice } from '../../../ui/controls/Choice.tsx';
import { Disclosure } from '../../../ui/frame/Disclosure.tsx';
import { withBaseline } from './comparison.ts';
import type { PartProps } from './props.ts';
import { calculatorTexts } from './texts.ts';

export function Definitions({
  lang,
  linked,
  view,
}: PartProps & { readonly view: CalculatorView }): JSX.Element {
  const text = calculatorTexts(lang);
  const { settings, field } = linked;
  const update = (changes: Partial<CalculatorSettings>): void =>
    linked.change({ ...withBaseline(settings, { ...settings, ...changes }), entered: settings.entered });
  const nonDefaultLabels = [
    settings.convention !== 'uptime' && text('convention.cycle'),
    settings.year !== 'common' && text(`year.${settings.year}`),
  ].filter(Boolean);
  // Once a link has expanded the section, returning to the defaults must not collapse it.
  const isOpen = useRef(false);
  isOpen.current ||= linked.phase === 'linked' && nonDefaultLabels.length > 0;
  return (
    <Disclosure title={text('definitions')} note={nonDefaultLabels.join(' · ')} isOpen={isOpen.current}>
      <Choice
        {...field('convention')}
        onChange={(convention) => update({ convention })}
        legend={text('convention')}
        options={conventions.map((value) => ({ value, label: text(`convention.${value}`) }))}
      />
      {view.kind === 'result' && view.otherConvention && (
        <p class="widget-note">
          {text('other', {
            availability: formatAvailability(view.otherConvention.unavailability, lang, 4),
            difference: formatHours(
              Math.abs(view.otherConvention.unavailability * yearHours[settings.year] - view.annualHours),
              lang,
            ),
          })}
        </p>
      )}
      <Choice
        {...field('year')}
        onChange={(year) => update({ year })}
        legend={text('year')}
        options={yearLengths.map((value) => ({ value, label: text(`year.${value}`) }))}
      />
      <p class="widget-note">{text('periodsAndClasses')}</p>
    </Disclosure>
  );
}
