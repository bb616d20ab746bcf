/** The shop's outages on a time line: a single one, which names the two mean times, and those of twelve years. */
import { downtimeIn } from '#availability/downtime.ts';
import { spellDuration } from '#availability/notation/duration.ts';
import { hoursOf } from '#availability/notation/time-unit.ts';
import { availabilityFromRepair } from '#availability/repair.ts';
import {
  At,
  Customers,
  durationText,
  type Figure,
  type Frame,
  type FrameInput,
  formatAvailability,
  formatHours,
  Label,
  type Lang,
  momentAt,
  momentWith,
  Shop,
  type Slider,
  SliderTrack,
  sliderValue,
  ToneSign,
  textsOfFigure,
  useLang,
  WIDTHS,
} from '../authoring.ts';
import { FAILOVER_HOURS, MTBF_YEARS, REPAIR_HOURS } from './example.ts';
import { availabilityTexts } from './texts.ts';

const SPAN_YEARS = 12;
const MTBF_CHOICES = [1, 2, MTBF_YEARS, 4, 2 * MTBF_YEARS, SPAN_YEARS];
const MTTR_CHOICES = [FAILOVER_HOURS, 1, 2, REPAIR_HOURS / 2, REPAIR_HOURS, 2 * REPAIR_HOURS];
const OFFERED = [
  { name: 'today', mtbf: MTBF_YEARS, mttr: REPAIR_HOURS },
  { name: 'hardware', mtbf: 2 * MTBF_YEARS, mttr: REPAIR_HOURS },
  { name: 'repair', mtbf: MTBF_YEARS, mttr: REPAIR_HOURS / 2 },
] as const;
const MARGIN = 14;
/** The height of an outage's bar for each hour that it lasts. */
const UNITS_PER_HOUR = 4.5;

const yearsText = (value: number, lang: Lang): string => spellDuration({ value, unit: 'a' }, lang);

function outageFrame({ lang, layout }: FrameInput): Frame {
  const text = availabilityTexts(lang);
  const times = { mtbf: yearsText(MTBF_YEARS, lang), mttr: formatHours(REPAIR_HOURS, lang) };
  const end = WIDTHS[layout] - MARGIN;
  const failsAt = end * 0.6;
  const phases = [
    { name: 'mtbf', from: MARGIN, to: failsAt, tone: 'healthy' },
    { name: 'mttr', from: failsAt, to: end, tone: 'failed' },
  ] as const;
  return {
    picture: phases.map(({ name, from, to, tone }) => (
      <At key={name} x={(from + to) / 2} y={0} tone={tone}>
        <Customers x={0} y={20} areTurnedAway={tone === 'failed'} />
        <Shop x={0} y={42} open={tone === 'healthy' ? 1 : 0} tone={tone} />
        <rect x={(from - to) / 2 + 1} y={120} width={to - from - 2} height={26} rx={4} fill="var(--tone)" />
        <Label x={0} y={138} colour="panel" isBold>
          {text(`outage.${name}`)}
        </Label>
        <Label x={0} y={170} size={17} isBold>
          {`${name.toUpperCase()}: ${times[name]}`}
        </Label>
      </At>
    )),
    result: text('outage.result', times),
    detail: text('outage.detail'),
  };
}

export const OUTAGE: Figure = {
  texts: (lang) => ({
    title: availabilityTexts(lang)('outage.title'),
    description: availabilityTexts(lang)('outage.description'),
  }),
  heights: { wide: 182, narrow: 182 },
  frame: outageFrame,
  stills: [momentAt(0)],
};

function unavailabilityOf(mtbfYears: number, mttrHours: number): number {
  const mtbfHours = hoursOf({ value: mtbfYears, unit: 'a' });
  return availabilityFromRepair({ convention: 'uptime', mtbfHours, mttrHours }).unavailability;
}

/** Whole minutes from an hour on, and whole seconds below that. */
function yearlyDowntimeText(unavailability: number): string {
  const minutes = downtimeIn('year', unavailability).downtimeHours * 60;
  return durationText((minutes < 60 ? minutes : Math.round(minutes)) * 60);
}

interface YearsProps {
  readonly width: number;
  readonly mtbf: number;
  readonly mttr: number;
}

/** The time line, with a bar for each outage. The bars are shifted, so that none stands on its end. */
function Years({ width, mtbf, mttr }: YearsProps) {
  const lang = useLang();
  const xOf = (year: number): number => (width * year) / SPAN_YEARS;
  const outages = Array.from({ length: SPAN_YEARS / mtbf }, (_, at) => xOf((at + 0.5) * mtbf));
  const height = Math.max(1.5, mttr * UNITS_PER_HOUR);
  const ticks = Array.from({ length: SPAN_YEARS - 1 }, (_, at) => `M${xOf(at + 1)} 0v14`);
  return (
    <>
      <rect width={width} height={14} rx={3} fill="var(--healthy)" />
      <path d={ticks.join('')} stroke="var(--sunken)" stroke-width={1.5} />
      {outages.map((x) => (
        <At key={x} x={x} y={-height - 2}>
          <rect x={-7} width={14} height={height} fill="var(--failed)" />
          <ToneSign x={0} y={-10} tone="failed" />
        </At>
      ))}
      <Label x={0} y={33} anchor="start" colour="failed">
        {availabilityTexts(lang).plural('offers.outages', outages.length, { mttr: formatHours(mttr, lang) })}
      </Label>
      <Label x={width} y={33} anchor="end" colour="muted">
        {yearsText(SPAN_YEARS, lang)}
      </Label>
    </>
  );
}

function offersFrame(input: FrameInput): Frame {
  const { lang, layout } = input;
  const text = availabilityTexts(lang);
  const [mtbf, mttr] = [sliderValue(input, 'mtbf') ?? MTBF_YEARS, sliderValue(input, 'mttr') ?? REPAIR_HOURS];
  const unavailability = unavailabilityOf(mtbf, mttr);
  const values = {
    mtbf: yearsText(mtbf, lang),
    mttr: formatHours(mttr, lang),
    downtime: yearlyDowntimeText(unavailability),
    today: yearlyDowntimeText(unavailabilityOf(MTBF_YEARS, REPAIR_HOURS)),
    availability: formatAvailability(unavailability, lang, 1),
  };
  const isFailover = mttr === FAILOVER_HOURS;
  const isWide = layout === 'wide';
  const width = isWide ? 244 : 276;
  const sliders: Slider[] = [
    {
      action: 'mtbf',
      x: 22,
      y: 246,
      width,
      values: MTBF_CHOICES,
      value: mtbf,
      name: text('offers.mtbf'),
      valueText: values.mtbf,
    },
    {
      action: 'mttr',
      ...(isWide ? { x: 334, y: 246 } : { x: 22, y: 314 }),
      width,
      values: MTTR_CHOICES,
      value: mttr,
      name: text(isFailover ? 'offers.failover' : 'offers.mttr'),
      valueText: values.mttr,
    },
  ];
  const offer = OFFERED.find((one) => one.mtbf === mtbf && one.mttr === mttr)?.name;
  return {
    picture: (
      <>
        <Label x={WIDTHS[layout] / 2} y={30} size={28} isBold>
          {values.downtime}
        </Label>
        <Label x={WIDTHS[layout] / 2} y={52} colour="muted">
          {text('offers.average')}
        </Label>
        <At x={MARGIN} y={152}>
          <Years width={WIDTHS[layout] - 2 * MARGIN} mtbf={mtbf} mttr={mttr} />
        </At>
        {sliders.map((slider) => (
          <SliderTrack key={slider.action} {...slider} />
        ))}
      </>
    ),
    result: text('offers.result', values),
    detail: text(`offers.${offer ?? (isFailover ? 'restarted' : 'changed')}`, values),
    sliders,
  };
}

export const OFFERS: Figure = {
  texts: textsOfFigure(availabilityTexts, 'offers'),
  heights: { wide: 270, narrow: 338 },
  frame: offersFrame,
  stills: [
    ...OFFERED.map(({ mtbf, mttr }) => momentWith({ mtbf, mttr })),
    momentWith({ mttr: FAILOVER_HOURS }),
  ],
};
