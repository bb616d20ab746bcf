/** The calculator's results, which are fields too: the availability, and its downtime in each period. */
import type { JSX } from 'preact';
import type { Period } from '#availability/downtime.ts';
import { formatHours } from '#availability/notation/duration.ts';
import { fromAvailability } from '#availability/step.ts';
import { type CalculatorSettings, countedHours, goalRange } from '#course/models/calculator/model.ts';
import { shownAvailability } from '#course/models/calculator/values.ts';
import {
  Disclosure,
  durationText,
  fieldNote,
  type Lang,
  PercentField,
  sharedTexts,
  TextField,
  useDraft,
  useLang,
} from '../../../authoring.ts';
import { DOWNTIME_UNITS, downtimeRange, readDowntime } from './downtime-entry.ts';
import type { ResultProps } from './props.ts';
import { ServiceField } from './ServiceField.tsx';
import { summarize, summarizeBefore } from './sentences.ts';
import { calculatorTexts } from './texts.ts';
import { useEdit } from './useEdit.ts';
import { useOpenedByLink } from './useOpenedByLink.ts';

const OTHER_PERIODS: readonly Period[] = ['month', 'quarter', 'week', 'day'];

export function Answer(props: ResultProps): JSX.Element {
  return (
    <div class="calc-answer">
      <Downtime {...props} period="year" />
      <Availability {...props} />
    </div>
  );
}

export function Periods(props: ResultProps): JSX.Element {
  const lang = useLang();
  const { linked, view } = props;
  const { month, service } = linked.settings;
  const text = calculatorTexts(lang);
  const note = text('periods.note', { ...summarize(lang, linked.settings, view) });
  return (
    <Disclosure title={text('periods')} note={note} isOpen={useOpenedByLink(linked, month ?? service)}>
      <fieldset class="calc-fields">
        <legend class="sr-only">{text('card.downtime')}</legend>
        {OTHER_PERIODS.map((period) => (
          <Downtime key={period} {...props} period={period} />
        ))}
      </fieldset>
      <ServiceField {...props} />
    </Disclosure>
  );
}

function Before({ value }: { readonly value: string | undefined }) {
  const lang = useLang();
  return value && <span class="calc-before">{calculatorTexts(lang)('before', { value })}</span>;
}

function Availability({ linked, shownState, view }: ResultProps): JSX.Element {
  const lang = useLang();
  const { settings } = linked;
  const shown = shownAvailability(settings, view.value.unavailability);
  const { enter, restore, listeners } = useEdit(linked);
  return (
    <div class="calc-availability" {...listeners}>
      <PercentField
        id={`${linked.id}-goal`}
        label={calculatorTexts(lang)('availability')}
        value={shown}
        range={goalRange}
        onChange={(value) => enter({ of: 'availability', value })}
        restore={restore}
        readsShares
        isCalculated
      />
      <p class="calc-line">
        <Before value={summarizeBefore(lang, shownState)?.availability} />
      </p>
    </div>
  );
}

function downtimeLabel(lang: Lang, period: Period, { month, service }: CalculatorSettings): string {
  const text = calculatorTexts(lang);
  if (period === 'month' && month) return text('downtime.days', { days: month });
  if (period === 'year' || period === 'month') return text(`downtime.${period}`);
  return period === 'day' && service ? text('service.day') : sharedTexts(lang)(`period.${period}`);
}

function Downtime({ linked, shownState, view, period }: ResultProps & { readonly period: Period }) {
  const lang = useLang();
  const { settings } = linked;
  const { availability, unavailability } = view.value;
  const { enter, restore, listeners } = useEdit(linked);
  const total = countedHours(period, settings);
  const hours = unavailability * total;
  const format = (value: number): string => formatHours(fromAvailability(value).unavailability * total, lang);
  const draft = useDraft<number>({
    value: availability,
    format,
    identify: (value) => `${value} ${total}`,
    read: (typed) => readDowntime(typed, lang, period, settings),
    explain: (typed) => fieldNote(typed, lang, DOWNTIME_UNITS[period], downtimeRange(period, settings)),
    onChange: (value) =>
      enter({ of: 'availability', value, downtime: { hours: (1 - value) * total, period } }),
    restore,
    isCalculated: true,
  });
  return (
    <div class={`calc-${period}`} {...listeners}>
      <TextField
        id={`${linked.id}-per-${period}`}
        label={downtimeLabel(lang, period, settings)}
        draft={draft}
        notation={{
          limit: (limit) => formatHours(limit, lang),
          example: '90 min',
          percentAdvice: calculatorTexts(lang)('percent'),
        }}
        lastValidText={format(availability)}
      />
      <p class="calc-line">
        {hours >= 1 / 60 && <span class="calc-detail">{durationText(hours * 3_600)}</span>}{' '}
        {period === 'year' && <Before value={summarizeBefore(lang, shownState)?.year} />}
      </p>
    </div>
  );
}
