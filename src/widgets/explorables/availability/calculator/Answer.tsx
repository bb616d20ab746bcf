/** The calculator's upper part: the availability and its downtime as fields, and the scale of classes. */
import type { JSX } from 'preact';
import { downtimeIn, type Period } from '../../../../availability/downtime.ts';
import { formatHours } from '../../../../availability/notation/duration.ts';
import { fromAvailability } from '../../../../availability/step.ts';
import { goalRange } from '../../../../course/models/calculator.ts';
import { shownAvailability } from '../../../../course/models/calculator-values.ts';
import { durationText } from '../../../../i18n/duration.ts';
import { PercentField } from '../../../ui/controls/PercentField.tsx';
import { fieldNote } from '../../../ui/controls/reading-note.ts';
import { TextField } from '../../../ui/controls/TextField.tsx';
import { sharedTexts } from '../../../ui/controls/texts.ts';
import { useDraft } from '../../../ui/controls/useDraft.ts';
import { Ruler } from '../nines-ruler/Ruler.tsx';
import { Cell } from './Cell.tsx';
import { DOWNTIME_UNITS, type DowntimePeriod, downtimeRange, readDowntime } from './downtime-entry.ts';
import type { ResultProps } from './props.ts';
import { summarize, summarizeBefore } from './sentences.ts';
import { calculatorTexts } from './texts.ts';
import { useEdit } from './useEdit.ts';

const SHORT_PERIODS: readonly Period[] = ['week', 'day'];

export function Answer(props: ResultProps): JSX.Element {
  const { lang, view } = props;
  return (
    <>
      <div class="calc-answer">
        <Availability {...props} />
        <Downtime {...props} period="year" />
        <Downtime {...props} period="month" />
        <dl class="calc-periods">
          {view.downtimes
            .filter(({ period }) => SHORT_PERIODS.includes(period))
            .map(({ period, downtimeHours }) => (
              <div key={period}>
                <dt>{sharedTexts(lang)(`period.${period}`)}</dt>
                <dd>{formatHours(downtimeHours, lang)}</dd>
              </div>
            ))}
        </dl>
      </div>
      <Scale {...props} />
    </>
  );
}

function Availability({ lang, linked, view }: ResultProps): JSX.Element {
  const { settings } = linked;
  const shown = shownAvailability(settings, view.value.unavailability);
  const { enter, listeners } = useEdit(linked, shown);
  return (
    <Cell
      lang={lang}
      name="availability"
      isCalculated={settings.sought === 'availability'}
      before={summarizeBefore(lang, settings)?.availability}
      listeners={listeners}
    >
      <PercentField
        lang={lang}
        id={`${linked.id}-goal`}
        label={calculatorTexts(lang)('availability')}
        value={shown}
        range={goalRange}
        onChange={(value) => enter({ of: 'availability', value })}
        readsShares
        isCalculated
      />
    </Cell>
  );
}

function Downtime({ lang, linked, view, period }: ResultProps & { readonly period: DowntimePeriod }) {
  const { year } = linked.settings;
  const { availability, unavailability } = view.value;
  const { enter, listeners } = useEdit(linked, availability);
  const hours = downtimeIn(period, unavailability, year).downtimeHours;
  const format = (value: number): string =>
    formatHours(downtimeIn(period, fromAvailability(value).unavailability, year).downtimeHours, lang);
  const draft = useDraft<number>({
    value: availability,
    format,
    identify: (value) => `${value} ${year}`,
    read: (typed) => readDowntime(typed, lang, period, year),
    explain: (typed) => fieldNote(typed, lang, DOWNTIME_UNITS[period], downtimeRange(period, year)),
    onChange: (value) => enter({ of: 'availability', value }),
    isCalculated: true,
  });
  return (
    <Cell
      lang={lang}
      name={period}
      detail={hours >= 1 / 60 ? durationText(hours * 3_600) : undefined}
      before={period === 'year' ? summarizeBefore(lang, linked.settings)?.year : undefined}
      listeners={listeners}
    >
      <TextField
        lang={lang}
        id={`${linked.id}-per-${period}`}
        label={calculatorTexts(lang)(`downtime.${period}`)}
        draft={draft}
        notation={{
          limit: (limit) => formatHours(limit, lang),
          example: '90 min',
          percentAdvice: calculatorTexts(lang)('percent'),
        }}
        lastValidText={format(availability)}
      />
    </Cell>
  );
}

function Scale({ lang, linked, view }: ResultProps): JSX.Element {
  const { settings } = linked;
  const { enter, listeners } = useEdit(linked);
  return (
    <div class="calc-scale" {...listeners}>
      <Ruler
        lang={lang}
        unavailability={view.value.unavailability}
        comparison={{ before: summarizeBefore(lang, settings)?.unavailability, year: settings.year }}
        valueText={calculatorTexts(lang)('scaleValue', { ...summarize(lang, settings, view) })}
        onChange={(value) => enter({ of: 'availability', value })}
      />
    </div>
  );
}
