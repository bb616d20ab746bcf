/** The talk's availability classes: the downtime that each allows, and how much of it a year's outages use. */

import { RefreshCw, Wrench } from 'lucide-preact';
import { type SlideClass, slideClasses, slideClassOf } from '../../../availability/classes.ts';
import { unavailabilityFromDowntime } from '../../../availability/downtime.ts';
import { formatHours } from '../../../availability/notation/duration.ts';
import { formatPercentExactly } from '../../../availability/notation/percent.ts';
import type { Lang } from '../../../i18n/language.ts';
import { sharedTexts } from '../../ui/controls/texts.ts';
import { At } from '../../ui/drawings/cast/At.tsx';
import { mix, rounded } from '../../ui/drawings/cast/geometry.ts';
import { Label, ToneSign } from '../../ui/drawings/cast/Label.tsx';
import {
  type Action,
  type Figure,
  type Frame,
  type FrameInput,
  type Moment,
  WIDTHS,
} from '../../ui/live-figure/figure.ts';
import { SliderTrack } from '../../ui/live-figure/SliderTrack.tsx';
import { textsOfFigure } from '../../ui/live-figure/texts.ts';
import { eased, momentAt, momentWith, nextOf, sliderValue } from '../../ui/live-figure/time.ts';
import { FAILOVER_HOURS, REPAIR_HOURS } from './example.ts';
import { availabilityTexts } from './texts.ts';

const HOUR_CELLS = Math.ceil(Math.max(...slideClasses.map((row) => row.computedHoursPerYear)));
const CELLS_PER_ROW = 11;
const CELL_PITCH = 26;
const CELL_SIZE = 23;

function HourCells({ hours }: { readonly hours: number }) {
  return (
    <>
      {Array.from({ length: HOUR_CELLS }, (_, hour) => (
        <At
          key={hour}
          x={(hour % CELLS_PER_ROW) * CELL_PITCH}
          y={Math.floor(hour / CELLS_PER_ROW) * CELL_PITCH}
        >
          <rect width={CELL_SIZE} height={CELL_SIZE} fill="var(--shutter)" />
          {hours > hour && (
            <rect
              width={rounded(CELL_SIZE * Math.min(1, hours - hour))}
              height={CELL_SIZE}
              fill="var(--failed)"
            />
          )}
        </At>
      ))}
    </>
  );
}

function ninesFrame(input: FrameInput): Frame {
  const { lang, layout } = input;
  const text = availabilityTexts(lang);
  const value = sliderValue(input, 'class') ?? 0;
  const row = slideClasses[value];
  if (!row) throw new Error(`There is no availability class ${value}.`);
  const values = {
    availability: formatPercentExactly(row.availability, lang),
    downtime: formatHours(row.computedHoursPerYear, lang),
  };
  const [figure, cells, track] =
    layout === 'wide'
      ? [
          { x: 150, y: 62 },
          { x: 300, y: 10 },
          { x: 130, y: 192, width: 340 },
        ]
      : [
          { x: 160, y: 30 },
          { x: 18, y: 68 },
          { x: 24, y: 250, width: 272 },
        ];
  const slider = {
    ...track,
    action: 'class',
    values: slideClasses.map((_, at) => at),
    value,
    name: sharedTexts(lang)(`class.${row.id}`),
    valueText: values.availability,
  };
  return {
    picture: (
      <>
        <At {...figure}>
          <Label x={0} y={0} size={28} isBold>
            {values.downtime}
          </Label>
          <Label x={0} y={22} colour="muted">
            {text('nines.allowed')}
          </Label>
        </At>
        <At {...cells}>
          <HourCells hours={row.computedHoursPerYear} />
          <Label x={(CELLS_PER_ROW * CELL_PITCH) / 2} y={121} colour="muted">
            {text('nines.cell')}
          </Label>
        </At>
        <SliderTrack {...slider} />
      </>
    ),
    result: text('nines.result', values),
    detail: text(`nines.${row.id}`),
    sliders: [{ ...slider, name: text('nines.slider') }],
  };
}

export const NINES: Figure = {
  texts: textsOfFigure(availabilityTexts, 'nines'),
  heights: { wide: 216, narrow: 274 },
  frame: ninesFrame,
  stills: slideClasses.map((_, at) => momentWith({ class: at })),
};

const OUTAGE_HOURS = { repair: REPAIR_HOURS, failover: FAILOVER_HOURS } as const;
const GROWING_S = 1;
/** A bar is drawn to scale up to this multiple of the budget, and ends in an arrow beyond it. */
const LONGEST_BAR = 1.25;
const ROW_PITCH = 54;
const MARGIN = 14;

const hoursOf = ({ name }: Action): number => OUTAGE_HOURS[name === 'failover' ? name : 'repair'];

interface BudgetProps {
  readonly lang: Lang;
  readonly row: SlideClass;
  readonly hours: number;
  readonly width: number;
}

function BudgetBar({ lang, row, hours, width }: BudgetProps) {
  const text = availabilityTexts(lang);
  const share = hours / row.computedHoursPerYear;
  const tone = share <= 1 ? 'healthy' : 'failed';
  const frameWidth = (width - 10) / LONGEST_BAR;
  const bar = rounded(frameWidth * Math.min(share, LONGEST_BAR));
  const tip = share > LONGEST_BAR ? 'l10 10l-10 10' : 'v20';
  const budget = {
    availability: formatPercentExactly(row.availability, lang),
    allowed: formatHours(row.computedHoursPerYear, lang),
  };
  return (
    <At x={0} y={0} tone={tone}>
      <Label x={0} y={0} anchor="start" isBold>
        {text('budget.row', budget)}
      </Label>
      <ToneSign x={width - 5} y={-5} tone={tone} />
      <Label x={width - 16} y={0} anchor="end" colour={tone}>
        {text(share <= 1 ? 'budget.met' : 'budget.missed')}
      </Label>
      <rect y={8} width={frameWidth} height={20} fill="var(--panel)" />
      <path d={`M0 8h${bar}${tip}H0z`} fill="var(--tone)" />
      <rect y={8} width={frameWidth} height={20} fill="none" stroke="var(--ink)" stroke-width={1.5} />
    </At>
  );
}

function budgetFrame(input: FrameInput): Frame {
  const { lang, layout, time, actions } = input;
  const text = availabilityTexts(lang);
  const count = actions.length;
  const last = actions.at(-1);
  const lastAt = last?.at ?? Number.NEGATIVE_INFINITY;
  const total = actions.reduce((sum, action) => sum + hoursOf(action), 0);
  const drawnHours = last ? mix(total - hoursOf(last), total, eased(time, lastAt, GROWING_S)) : 0;
  const kind =
    (['repair', 'failover'] as const).find((one) => actions.every(({ name }) => name === one)) ?? 'outage';
  const best = slideClassOf(unavailabilityFromDowntime(total, 'year'));
  const promise = best === slideClasses.at(-1) ? 'all' : 'best';
  const values = {
    used: formatHours(total, lang),
    availability: best ? formatPercentExactly(best.availability, lang) : '',
  };
  const left = layout === 'wide' ? 90 : MARGIN;
  const handleOf = (action: keyof typeof OUTAGE_HOURS, offset: number) => {
    const label = text(`budget.${action}`, { time: formatHours(OUTAGE_HOURS[action], lang) });
    const icon = action === 'repair' ? Wrench : RefreshCw;
    return {
      action,
      x: WIDTHS[layout] / 2 + offset,
      y: 256,
      icon,
      label,
      name: text('budget.add', { label }),
    };
  };
  return {
    picture: slideClasses.map((row, at) => (
      <At key={row.id} x={left} y={20 + at * ROW_PITCH}>
        <BudgetBar lang={lang} row={row} hours={drawnHours} width={WIDTHS[layout] - 2 * left} />
      </At>
    )),
    result: count === 0 ? text('budget.empty') : text.plural(`budget.${kind}s`, count, values),
    detail: count === 0 ? text('budget.frames') : text(`budget.${best ? promise : 'none'}`, values),
    handles: [handleOf('repair', -76), handleOf('failover', 76)],
    nextStop: nextOf(time, [lastAt + GROWING_S]),
  };
}

const TWO_FAILOVERS: Moment = { time: 4, actions: [0, 2].map((at) => ({ name: 'failover', at })) };

export const BUDGET: Figure = {
  texts: textsOfFigure(availabilityTexts, 'budget'),
  heights: { wide: 302, narrow: 302 },
  frame: budgetFrame,
  stills: [momentAt(2, { repair: 0 }), TWO_FAILOVERS],
  states: [momentAt(2, { repair: 0 }), momentAt(2, { failover: 0 }), TWO_FAILOVERS],
};
