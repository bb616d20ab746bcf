/** The calculator's collapsible definitions of the MTBF, the year and the month. */
import type { JSX } from 'preact';
import { formatHours } from '#availability/notation/duration.ts';
import { formatNumber, upToDecimals } from '#availability/notation/format-number.ts';
import { formatAvailability } from '#availability/notation/percent.ts';
import {
  type CalculatorView,
  conventions,
  countedHours,
  monthLengths,
  yearLengths,
} from '#course/models/calculator/model.ts';
import { Choice, Disclosure, useLang } from '../../../authoring.ts';
import { applyDefinitions } from './entry.ts';
import type { PartProps } from './props.ts';
import { calculatorTexts } from './texts.ts';
import { useOpenedByLink } from './useOpenedByLink.ts';

export function Definitions(props: PartProps & { readonly view: CalculatorView }): JSX.Element {
  const lang = useLang();
  const { linked, view } = props;
  const text = calculatorTexts(lang);
  const { settings, field } = linked;
  const yearHours = countedHours('year', settings);
  const monthHours = formatNumber(countedHours('month', settings), lang, upToDecimals(1));
  const nonDefaultLabels = [
    settings.convention !== 'uptime' && text('convention.cycle'),
    settings.year !== 'common' && text(`year.${settings.year}`),
    settings.month && text('month.days', { days: settings.month }),
  ].filter(Boolean);
  const isOpen = useOpenedByLink(linked, nonDefaultLabels.length);
  const note = nonDefaultLabels.join(' · ') || text('month.note');
  return (
    <Disclosure title={text('definitions')} note={note} isOpen={isOpen}>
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
      <Choice<0 | (typeof monthLengths)[number]>
        id={`${linked.id}-month`}
        value={settings.month ?? 0}
        onChange={(days) => linked.change(applyDefinitions(settings, { month: days || undefined }))}
        legend={text('month')}
        options={[
          { value: 0, label: text('month.mean') },
          ...monthLengths.map((days) => ({ value: days, label: text('month.days', { days }) })),
        ]}
      />
      <p class="widget-note">
        {text(settings.service ? 'month.service' : 'month.always', { hours: monthHours })}{' '}
        {text('periodsAndClasses')}
      </p>
    </Disclosure>
  );
}
