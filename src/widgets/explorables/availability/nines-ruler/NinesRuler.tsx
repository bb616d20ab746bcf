/** Shows how much downtime a given number of nines allows per year, month or week. */

import { slideClasses, slideClassOf } from '#availability/classes.ts';
import { formatDuration, formatHours } from '#availability/notation/duration.ts';
import { formatNumber, significant, upToDecimals } from '#availability/notation/format-number.ts';
import { formatAvailability, formatPercentExactly } from '#availability/notation/percent.ts';
import {
  Choice,
  Disclosure,
  type Lang,
  LinkedFrame,
  linkCodec,
  oneOf,
  PercentField,
  share,
  sharedTexts,
  Table,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import { DowntimeGrids } from './DowntimeGrids.tsx';
import { availabilityRange, type RulerSettings, type RulerView, rulerPeriods, rulerViewOf } from './model.ts';
import './nines-ruler.css';
import { Ruler } from './Ruler.tsx';
import { rulerTexts } from './texts.ts';

type RulerPreset = RulerSettings['period'];

/** The nines ruler's initial settings and their URL encoding. */
export function rulerCodec(id: string, period: RulerPreset) {
  const initial: RulerSettings = { availability: 0.9999, period };
  const codec = linkCodec(id, initial, {
    availability: ['a', share(availabilityRange)],
    period: ['per', oneOf(rulerPeriods)],
  });
  return { ...codec, opening: { availability: 0.999, period } };
}

/** The downtime that each answer option stands for, in hours. */
const HOURS = { decimal: 0.53, minutes: 53 / 60, hours: 5.3 } as const;
const ANSWERS = ['decimal', 'minutes', 'hours'] as const;

/**
 * Answers the prediction question: how much annual downtime does 99.99 % availability allow? The option must match to
 * the minute. Undefined until the ruler shows a year at 99.99 %.
 */
export function allowedDowntimeAnswer(settings: RulerSettings) {
  if (settings.availability !== 0.9999 || settings.period !== 'year') return undefined;
  const { downtimeHours } = rulerViewOf(settings);
  return ANSWERS.find((answer) => Math.abs(HOURS[answer] - downtimeHours) < 1 / 60);
}

/** The nines ruler's live summary sentence. */
export function summaryText(lang: Lang, { period }: RulerSettings, view: RulerView): string {
  const text = rulerTexts(lang);
  const minutes = view.downtimeHours * 60;
  return text('happened', {
    availability: formatAvailability(view.unavailability, lang),
    period: sharedTexts(lang)(`period.${period}`),
    downtime: formatHours(view.downtimeHours, lang),
    minutes: formatNumber(minutes, lang, minutes < 100 ? significant(3) : upToDecimals(0)),
    all: formatNumber(view.periodMinutes, lang, upToDecimals(0)),
  });
}

/** The slider's value for screen readers. */
function valueText(lang: Lang, { period }: RulerSettings, view: RulerView): string {
  return rulerTexts(lang)('rulerValue', {
    availability: formatAvailability(view.unavailability, lang),
    downtime: formatHours(view.downtimeHours, lang),
    period: sharedTexts(lang)(`period.${period}`),
  });
}

interface HeadlineProps {
  readonly settings: RulerSettings;
  readonly view: RulerView;
}

/** The downtime that the chosen availability allows. */
function Headline({ settings, view }: HeadlineProps) {
  const lang = useLang();
  const label = rulerTexts(lang)('headline', {
    period: sharedTexts(lang)(`period.${settings.period}`),
    availability: formatAvailability(view.unavailability, lang),
  });
  const reached = slideClassOf(view.unavailability);
  return (
    <p class="ruler-headline">
      <span>{label}</span> <strong>{formatHours(view.downtimeHours, lang)}</strong>{' '}
      <span>{reached ? sharedTexts(lang)(`class.${reached.id}`) : rulerTexts(lang)('noClass')}</span>
    </p>
  );
}

/**
 * A table that compares each availability class's computed annual downtime with the figure in the talk on which the
 * course is based.
 */
function TalkFigures() {
  const lang = useLang();
  const text = rulerTexts(lang);
  const hours = (value: number) => formatDuration({ value, unit: 'h' }, lang, significant(3));
  return (
    <Disclosure title={text('talk')}>
      <Table label={text('talk')} headings={[text('field'), text('talk.computed'), text('talk.slide')]}>
        {slideClasses.map((row) => (
          <tr key={row.id}>
            <th scope="row">{formatPercentExactly(row.availability, lang)}</th>
            <td>{hours(row.computedHoursPerYear)}</td>
            <td>{hours(row.slideHoursPerYear)}</td>
          </tr>
        ))}
      </Table>
    </Disclosure>
  );
}

interface NinesRulerProps {
  readonly preset?: RulerPreset;
  readonly id?: string;
}

function NinesRuler({ preset = 'year', id = 'nines-ruler' }: NinesRulerProps) {
  const lang = useLang();
  const text = rulerTexts(lang);
  const linked = useLinkedSettings(rulerCodec(id, preset));
  const { settings, update, field } = linked;
  const view = rulerViewOf(settings);
  const move = (availability: number) => update({ availability });
  return (
    <LinkedFrame
      linked={linked}
      text={text}
      isCompact
      guess={{
        options: Object.fromEntries(ANSWERS.map((answer) => [answer, text(`guess.${answer}`)])),
        outcome: allowedDowntimeAnswer(settings),
      }}
      hasControlsFirst
      stageClass="ruler-stage"
      controls={
        <Ruler
          unavailability={view.unavailability}
          valueText={valueText(lang, settings, view)}
          onChange={move}
        />
      }
      more={
        <>
          <div class="field-grid">
            <PercentField
              {...field('availability')}
              label={text('field')}
              range={availabilityRange}
              readsShares
            />
            <Choice
              {...field('period')}
              legend={text('period')}
              options={rulerPeriods.map((value) => ({ value, label: text(`period.${value}`) }))}
            />
          </div>
          <TalkFigures />
        </>
      }
      summary={summaryText(lang, settings, view)}
    >
      <Headline settings={settings} view={view} />
      <DowntimeGrids id={id} settings={settings} view={view} />
    </LinkedFrame>
  );
}

export default withErrorBoundary(NinesRuler);
