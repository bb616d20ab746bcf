/** The reader lets the shop's server fail. Each outage is paid from the downtime that the classes allow per year. */
import { RefreshCw, Wrench } from 'lucide-preact';
import { slideClasses, slideClassOf } from '#availability/classes.ts';
import { unavailabilityFromDowntime } from '#availability/downtime.ts';
import {
  type Action,
  At,
  Customers,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  formatHours,
  formatPercentExactly,
  type Handle,
  Label,
  type Lang,
  type Moment,
  mix,
  momentAt,
  nextOf,
  Server,
  Shop,
  SQUARES_WIDTH,
  Squares,
  ToneSign,
  textsOfFigure,
  useLang,
} from '../authoring.ts';
import { FAILOVER_HOURS, REPAIR_HOURS } from './example.ts';
import { availabilityTexts } from './texts.ts';

const OUTAGE_HOURS = { repair: REPAIR_HOURS, failover: FAILOVER_HOURS } as const;
/** The seconds of playback for which the shop is closed, and in which its shutter moves. */
const CLOSED_S = 1.4;
const SHUTTER_S = 0.4;
/** The baseline of each class's heading, and last that of the key. */
const BASELINES = [0, 86, 134, 185, 226];
const LAYOUTS = {
  wide: { shop: { x: 10, y: 34 }, classes: { x: 306, y: 18 } },
  narrow: { shop: { x: 18, y: 0 }, classes: { x: 18, y: 202 } },
} as const;

const hoursOf = ({ name }: Action): number => OUTAGE_HOURS[name === 'failover' ? name : 'repair'];
const totalOf = (outages: readonly Action[]): number => outages.reduce((sum, one) => sum + hoursOf(one), 0);

function Budgets({ hours }: { readonly hours: number }) {
  const lang = useLang();
  const text = availabilityTexts(lang);
  return slideClasses.map(({ id, availability, computedHoursPerYear: allowed }, at) => {
    const tone = hours <= allowed ? 'healthy' : 'failed';
    const [perHour, columns] = allowed < 1 ? [60, 27] : [1, 15];
    const budget = {
      availability: formatPercentExactly(availability, lang),
      allowed: formatHours(allowed, lang),
    };
    return (
      <At key={id} x={0} y={BASELINES[at] ?? 0}>
        <Label x={0} y={0} anchor="start" isBold>
          {text('budget.row', budget)}
        </Label>
        <ToneSign x={SQUARES_WIDTH - 6} y={-5} tone={tone} />
        <Label x={SQUARES_WIDTH - 15} y={0} anchor="end" colour={tone}>
          {text(tone === 'healthy' ? 'budget.met' : 'budget.missed')}
        </Label>
        <At x={0} y={8}>
          <Squares count={allowed * perHour} down={hours * perHour} columns={columns} />
        </At>
      </At>
    );
  });
}

function sentenceFor(lang: Lang, outages: readonly Action[]): Pick<Frame, 'result' | 'detail'> {
  const text = availabilityTexts(lang);
  if (outages.length === 0) return { result: text('budget.empty'), detail: text('budget.frames') };
  const kind =
    (['repair', 'failover'] as const).find((one) => outages.every(({ name }) => name === one)) ?? 'outage';
  const best = slideClassOf(unavailabilityFromDowntime(totalOf(outages), 'year'));
  const lower = kind === 'failover' ? 'unrepaired' : 'best';
  const verdict = best === slideClasses.at(-1) ? 'all' : lower;
  const values = {
    used: formatHours(totalOf(outages), lang),
    availability: best ? formatPercentExactly(best.availability, lang) : '',
  };
  return {
    result: text.plural(`budget.${kind}s`, outages.length, values),
    detail: text(`budget.${best ? verdict : 'none'}`, values),
  };
}

function frame({ lang, layout, time, actions }: FrameInput): Frame {
  const text = availabilityTexts(lang);
  const { shop, classes } = LAYOUTS[layout];
  const failure = actions.at(-1)?.at ?? Number.NEGATIVE_INFINITY;
  const [back, end] = [failure + CLOSED_S, failure + CLOSED_S + SHUTTER_S];
  const isDown = time <= back;
  const past = isDown ? actions.slice(0, -1) : actions;
  const host = `PMX${1 + (past.filter(({ name }) => name === 'failover').length % 2)}`;
  const open = isDown ? 1 - eased(time, failure, SHUTTER_S) : eased(time, back, SHUTTER_S);
  const handleOf = (action: keyof typeof OUTAGE_HOURS, y: number, icon: Handle['icon']): Handle => {
    const label = text(`budget.${action}`, { time: formatHours(OUTAGE_HOURS[action], lang) });
    const name = text('budget.add', { label: label.replace('\n', ' ') });
    return { action, x: shop.x + 164, y: shop.y + y, icon, name, label, labelSide: 'right' };
  };
  return {
    picture: (
      <>
        <At {...shop}>
          <Customers x={63} y={22} areTurnedAway={isDown} />
          <Server x={0} y={46} width={126} height={126} name={host} state={isDown ? 'off' : 'on'} />
          <Shop x={63} y={90} open={open} />
        </At>
        <At {...classes}>
          <Budgets hours={mix(totalOf(past), totalOf(actions), eased(time, failure, CLOSED_S))} />
          <Label x={0} y={BASELINES.at(-1) ?? 0} anchor="start" colour="muted">
            {text('budget.key')}
          </Label>
        </At>
      </>
    ),
    ...(time < end ? { result: text('budget.closed'), detail: '' } : sentenceFor(lang, actions)),
    handles: [handleOf('failover', 78, RefreshCw), handleOf('repair', 140, Wrench)],
    nextStop: nextOf(time, [back, end]),
  };
}

const TWO_FAILOVERS: Moment = { time: 4, actions: [0, 2].map((at) => ({ name: 'failover', at })) };

export const BUDGET: Figure = {
  texts: textsOfFigure(availabilityTexts, 'budget'),
  heights: { wide: 252, narrow: 436 },
  frame,
  stills: [momentAt(2, { repair: 0 }), TWO_FAILOVERS],
  states: [momentAt(2, { repair: 0 }), momentAt(2, { failover: 0 }), TWO_FAILOVERS],
};
