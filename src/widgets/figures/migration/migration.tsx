/** The reader starts a live migration. Over a fast network the rounds shrink, and over a slow one they do not. */
import { ArrowRight } from 'lucide-preact';
import type { Lang } from '../../../i18n/language.ts';
import { Cable, cutPoint } from '../../ui/drawings/cast/Cable.tsx';
import { Customers } from '../../ui/drawings/cast/Customer.tsx';
import { mix } from '../../ui/drawings/cast/geometry.ts';
import { Label } from '../../ui/drawings/cast/Label.tsx';
import { Server } from '../../ui/drawings/cast/Server.tsx';
import { EmptyLot } from '../../ui/drawings/cast/Shop.tsx';
import { Stopwatch } from '../../ui/drawings/cast/Timer.tsx';
import {
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  type Layout,
  WIDTHS,
} from '../../ui/live-figure/figure.ts';
import { liveFigureTexts } from '../../ui/live-figure/texts.ts';
import { eased, linear, momentAt, nextOf, timeOf } from '../../ui/live-figure/time.ts';
import { LabelledShop, shopFrontOf, twoServers } from '../two-servers.tsx';
import { gridSpanOf, Memory } from './Memory.tsx';
import { amountText, BARS_HEIGHT, RoundBars, timeText } from './RoundBars.tsx';
import { FLIGHT_S, LULL_S, type Network, STORIES, type Story, SWITCH_S } from './story.ts';
import { migrationTexts } from './texts.ts';

const TOP = 46;

function layoutOf(layout: Layout) {
  const grid = gridSpanOf(layout);
  const servers = twoServers(layout, TOP, grid.bottom + 27);
  const barsY = TOP + servers.left.height + 10;
  const cable = servers.cableAt(TOP + (grid.top + grid.bottom) / 2);
  return { ...servers, cable, barsY, height: barsY + BARS_HEIGHT + 2 };
}

const realSecondsAt = ({ steps }: Story, age: number): number =>
  steps.reduce((sum, { realS, start, end }) => sum + realS * linear(age, start, end - start), 0);

interface Props {
  readonly input: FrameInput;
  readonly story: Story;
  readonly age: number;
}

/** The shop never lowers its shutter, and its customers follow it to PMX2. */
function MovingShop({ input: { lang, layout }, story, age }: Props) {
  const text = migrationTexts(lang);
  const { left, right } = layoutOf(layout);
  const moved = eased(age, story.switched - SWITCH_S, SWITCH_S);
  const server = { ...left, x: mix(left.x, right.x, moved) };
  const isPaused = story.steps.some(({ isPause, start, end }) => isPause && age >= start && age < end);
  const lotY = TOP + (layout === 'wide' ? 44 : 41);
  const crowdX = shopFrontOf(server, layout).x;
  return (
    <>
      <EmptyLot x={shopFrontOf(left, layout).x} y={lotY} opacity={moved} />
      <EmptyLot x={shopFrontOf(right, layout).x} y={lotY} opacity={1 - moved} />
      <LabelledShop
        lang={lang}
        layout={layout}
        server={server}
        open={1}
        status={isPaused ? text('shop.paused') : liveFigureTexts(lang)('shop.open')}
        tone={isPaused ? 'degraded' : undefined}
      >
        {isPaused && <path d="M-4-6V6M4-6V6" stroke="var(--degraded)" stroke-width={4} />}
      </LabelledShop>
      <Customers x={crowdX} y={24} />
      <Label x={crowdX + 40} y={20} anchor="start" colour="muted" opacity={1 - moved * 8}>
        {text('customers.served')}
      </Label>
      <Label x={crowdX - 40} y={20} anchor="end" colour="healthy" opacity={moved * 8 - 7}>
        {text('customers.kept')}
      </Label>
    </>
  );
}

function MigrationScene(props: Props) {
  const { input, story, age } = props;
  const { lang, layout } = input;
  const { left, right, middle, cable, barsY } = layoutOf(layout);
  const isWide = layout === 'wide';
  return (
    <>
      <Cable route={cable} weight={story === STORIES.fast ? 5 : 1.5} />
      <Label x={middle} y={cable[0].y - (isWide ? 30 : 46)} isBold>
        {`${story.gigabits}${isWide ? '\u00a0' : '\n'}Gbit/s`}
      </Label>
      <Server {...left} name="PMX1" />
      <Server {...right} name="PMX2" />
      <MovingShop {...props} />
      <Memory {...{ lang, layout, story, age, left, right, cable }} />
      {isWide && (
        <Stopwatch
          x={middle}
          y={TOP + 16}
          seconds={Math.round(realSecondsAt(story, age))}
          opacity={eased(age, 0, 0.3)}
        />
      )}
      <RoundBars lang={lang} story={story} age={age} y={barsY} width={WIDTHS[layout]} />
    </>
  );
}

function sentenceFor(lang: Lang, network: Network, age: number): Pick<Frame, 'result' | 'detail'> {
  const text = migrationTexts(lang);
  const story = STORIES[network];
  const at = story.steps.findIndex(({ start, end }) => age >= start && age < end);
  const step = story.steps[at];
  const phases = [
    [`${network}.ready`, age < 0],
    [`${network}.end`, age >= story.end],
    ['pause', step?.isPause],
    [`${network}.first`, at === 0],
  ] as const;
  const phase = phases.find(([, applies]) => applies)?.[0] ?? (`${network}.again` as const);
  const values = {
    round: at + 1,
    previous: at,
    size: amountText(step?.sentGiB ?? story.spec.ramGiB, 'GiB', lang),
    time: timeText(step?.realS ?? realSecondsAt(story, age), lang),
  };
  return { result: text(`${phase}.result`, values), detail: text(`${phase}.detail`, values) };
}

/** The first round under way, what each round leaves behind, the last square on the cable, and the end. */
function stopsOf({ steps, end }: Story): readonly number[] {
  const stops = steps.map((step, at) => {
    if (at === 0) return step.end * 0.6;
    return step.start + (step.isPause ? 2 * LULL_S + FLIGHT_S / 2 : LULL_S);
  });
  return [...stops, end + LULL_S];
}

/** The action that starts a migration is named after its network, so that a slide can show either. */
function frame(offered: Network, input: FrameInput): Frame {
  const { lang, layout, time, actions } = input;
  const text = migrationTexts(lang);
  const network = actions[0]?.name === 'fast' ? 'fast' : offered;
  const story = STORIES[network];
  const start = timeOf(input, network);
  const age = time - start;
  const handle: Handle = {
    action: network,
    ...cutPoint(layoutOf(layout).cable),
    icon: ArrowRight,
    name: text('start.name'),
    label: layout === 'wide' ? text('start.label') : undefined,
  };
  return {
    picture: <MigrationScene input={input} story={story} age={age} />,
    ...sentenceFor(lang, network, age),
    handles: age < 0 ? [handle] : [],
    nextStop: nextOf(
      time,
      stopsOf(story).map((stop) => start + stop),
    ),
  };
}

function migrationOver(network: Network): Omit<Figure, 'stills'> {
  return {
    texts: (lang) => {
      const text = migrationTexts(lang);
      return {
        title: text(`${network}.title`),
        ask: text(`${network}.ask`),
        description: text('description'),
      };
    },
    heights: { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height },
    frame: (input) => frame(network, input),
  };
}

/** The moments at a story's stops, each after the first round. */
const laterStopsOf = (network: Network) =>
  stopsOf(STORIES[network])
    .slice(1)
    .map((stop) => momentAt(stop, { [network]: 0 }));

export const ROUND_STATES = laterStopsOf('fast');
const COPIED = ROUND_STATES.slice(0, 1);
const SWITCHED = ROUND_STATES.slice(-1);
const ENDLESS = laterStopsOf('slow').slice(-1);

export const FAST_MIGRATION: Figure = {
  ...migrationOver('fast'),
  stills: [...COPIED, ...SWITCHED],
  states: [momentAt(0), ...COPIED],
};

export const SLOW_MIGRATION: Figure = {
  ...migrationOver('slow'),
  stills: [momentAt(4, { slow: 0 }), ...ENDLESS],
  states: [...SWITCHED, ...ENDLESS],
};
