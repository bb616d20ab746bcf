/** The calculator's collapsible definitions of the MTBF and the year. In a lesson, the service hours are here too. */
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { periodHours } from '../../../../availability/downtime.ts';
import { formatHours } from '../../../../availability/notation/duration.ts';
import { formatAvailability } from '../../../../availability/notation/percent.ts';
import { type CalculatorView, conventions, yearLengths } from '../../../../course/models/calculator.ts';
import { Choice } from '../../../ui/controls/Choice.tsx';
import { Disclosure } from '../../../ui/frame/Disclosure.tsx';
import { applyDefinitions } from './entry.ts';
import type { PartProps } from './props.ts';
import { ServiceField } from './ServiceField.tsx';
import { calculatorTexts } from './texts.ts';

export function Definitions(props: PartProps & { readonly view: CalculatorView }): JSX.Element {
  const { lang, linked, isTool, view } = props;
  const text = calculatorTexts(lang);
  const { settings, field } = linked;
  const yearHours = periodHours('year', settings.year, settings.service);
  const nonDefaultLabels = [
    settings.convention !== 'uptime' && text('convention.cycle'),
    settings.year !== 'common' && text(`year.${settings.year}`),
    !isTool && settings.service?.text,
  ].filter(Boolean);
  // Once a link has expanded the section, returning to the defaults must not collapse it.
  const isOpen = useRef(false);
  isOpen.current ||= linked.phase === 'linked' && nonDefaultLabels.length > 0;
  return (
    <Disclosure title={text('definitions')} note={nonDefaultLabels.join(' · ')} isOpen={isOpen.current}>
      <Choice
        {...field('convention')}
        onChange={(convention) => linked.change(applyDefinitions(settings, { convention }))}
        legend={text('convention')}
        options={conventions.map((value) => ({ value, label: text(`convention.${value}`) }))}
      />
      {view.kind === 'result' && view.otherConvention && (
        <p class="widget-note">
          {text('other', {
            availability: formatAvailability(view.otherConvention.unavailability, lang, 4),
            difference: formatHours(
              Math.abs(view.otherConvention.unavailability * yearHours - view.annualHours),
              lang,
            ),
          })}
        </p>
      )}
      <Choice
        {...field('year')}
        onChange={(year) => linked.change(applyDefinitions(settings, { year }))}
        legend={text('year')}
        options={yearLengths.map((value) => ({ value, label: text(`year.${value}`) }))}
      />
      {!isTool && <ServiceField {...props} />}
      <p class="widget-note">{text('periodsAndClasses')}</p>
    </Disclosure>
  );
}
