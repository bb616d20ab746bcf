/**
 * The availability calculator's collapsible options: solving for the MTBF or MTTR, the definitions of MTBF and year,
 * and the downtime in other periods.
 */
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { yearHours } from '../../../../availability/downtime.ts';
import { formatHours } from '../../../../availability/notation/duration.ts';
import { formatNumber } from '../../../../availability/notation/format-number.ts';
import { formatAvailability } from '../../../../availability/notation/percent.ts';
import {
  type CalculatorResult,
  type CalculatorSettings,
  type CalculatorView,
  conventions,
  soughtKinds,
  yearLengths,
} from '../../../../course/models/calculator.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Choice } from '../../../ui/controls/Choice.tsx';
import { sharedTexts } from '../../../ui/controls/texts.ts';
import { Disclosure } from '../../../ui/frame/Disclosure.tsx';
import type { LinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { Table } from '../../../ui/readouts/Table.tsx';
import { type CalculatorState, withBaseline } from './comparison.ts';
import { Examples } from './Examples.tsx';
import { FOLDED_EXAMPLES } from './settings.ts';
import { calculatorTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly linked: LinkedSettings<CalculatorState>;
  readonly view: CalculatorView;
}

export function Modes({ lang, linked, view }: Props): JSX.Element {
  const text = calculatorTexts(lang);
  const { settings, field } = linked;
  const update = (changes: Partial<CalculatorSettings>): void =>
    linked.change(withBaseline(settings, { ...settings, ...changes }));
  const nonDefaultLabels = [
    settings.sought !== 'availability' && text(`sought.${settings.sought}`),
    settings.convention !== 'uptime' && text('convention.cycle'),
    settings.year !== 'common' && text(`year.${settings.year}`),
  ].filter(Boolean);
  // Once a link has expanded the section, returning to the defaults must not collapse it.
  const isOpen = useRef(false);
  isOpen.current ||= linked.phase === 'linked' && nonDefaultLabels.length > 0;
  return (
    <Disclosure title={text('modes')} note={nonDefaultLabels.join(' · ')} isOpen={isOpen.current}>
      <div class="calc-modes">
        <div class="widget-stack">
          <Choice
            {...field('sought')}
            onChange={(sought) => update({ sought })}
            legend={text('sought')}
            options={soughtKinds.map((value) => ({ value, label: text(`sought.${value}`) }))}
          />
          <Choice
            {...field('convention')}
            onChange={(convention) => update({ convention })}
            legend={text('convention')}
            options={conventions.map((value) => ({ value, label: text(`convention.${value}`) }))}
          />
          <Choice
            {...field('year')}
            onChange={(year) => update({ year })}
            legend={text('year')}
            options={yearLengths.map((value) => ({ value, label: text(`year.${value}`) }))}
          />
          <Examples lang={lang} linked={linked} names={FOLDED_EXAMPLES} legend={text('morePresets')} />
        </div>
        {view.kind === 'result' && <Periods lang={lang} linked={linked} view={view} />}
      </div>
    </Disclosure>
  );
}

function Periods({ lang, linked, view }: Props & { readonly view: CalculatorResult }): JSX.Element {
  const text = calculatorTexts(lang);
  const other = view.otherConvention?.unavailability;
  return (
    <div class="widget-stack">
      <Table class="calc-table" headings={[text('period'), text('downtime')]}>
        {view.downtimes.map(({ period, downtimeHours }) => (
          <tr key={period}>
            <th scope="row">{sharedTexts(lang)(`period.${period}`)}</th>
            <td>{formatHours(downtimeHours, lang)}</td>
          </tr>
        ))}
      </Table>
      {other !== undefined && (
        <p class="widget-note">
          {text('other', {
            availability: formatAvailability(other, lang, 4),
            difference: formatHours(
              Math.abs(other * yearHours[linked.settings.year] - view.annualHours),
              lang,
            ),
          })}
        </p>
      )}
      <p class="widget-note">{text('class', { nines: formatNumber(view.nines, lang) })}</p>
    </div>
  );
}
