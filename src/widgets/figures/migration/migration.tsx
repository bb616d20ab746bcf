/** The reader starts a live migration. Its rounds shrink until a short pause is enough. */
import { ArrowRight } from 'lucide-preact';
import {
  Cable,
  Customers,
  cutPoint,
  EmptyLot,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  Label,
  LabelledShop,
  type Lang,
  type Layout,
  linear,
  liveFigureTexts,
  mix,
  momentAt,
  nextOf,
  Server,
  Stopwatch,
  shopFrontOf,
  timeOf,
  twoServers,
  WIDTHS,
} from '../authoring.ts';
import { gridSpanOf, Memory } from './Memory.tsx';
import { amountText, BARS_HEIGHT, RoundBars, timeText } from './RoundBars.tsx';
import { LULL_S, type Story, SWITCH_S, storyOf } from './story.ts';
import { migrationTexts } from './texts.ts';

const TOP = 46;
export const FAST_GIGABITS = 10;

export function layoutOf(layout: Layout) {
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

export function MigrationScene(props: Props) {
  const { input, story, age } = props;
  const { lang, layout } = input;
  const { left, right, cable, barsY } = layoutOf(layout);
  return (
    <>
      <Cable route={cable} weight={1.5 + 3.5 * Math.log10(story.gigabits)} />
      <Server {...left} name="PMX1" />
      <Server {...right} name="PMX2" />
      <MovingShop {...props} />
      <Memory lang={lang} layout={layout} story={story} age={age} left={left} right={right} cable={cable} />
      <RoundBars lang={lang} story={story} age={age} y={barsY} width={WIDTHS[layout]} />
    </>
  );
}

const STORY = storyOf(FAST_GIGABITS);
/** What each round leaves behind for the next, and the end. The sentence changes at these stops. */
const LATER_STOPS = [...STORY.steps.slice(1).map(({ start }) => start), STORY.end].map((at) => at + LULL_S);
const FIRST_ROUND_UNDER_WAY = 4;

/** @param at the index of the current step, which is past the last one at the end, and -1 before the start */
function sentenceFor(lang: Lang, at: number): Pick<Frame, 'result' | 'detail'> {
  const text = migrationTexts(lang);
  const step = STORY.steps[at];
  const phases = [
    ['fast.ready', at < 0],
    ['fast.end', !step],
    ['pause', step?.isPause],
    ['fast.first', at === 0],
  ] as const;
  const phase = phases.find(([, applies]) => applies)?.[0] ?? 'fast.again';
  const values = {
    round: at + 1,
    previous: at,
    size: amountText(step?.sentGiB ?? STORY.spec.ramGiB, 'GiB', lang),
    time: timeText(step?.realS ?? STORY.totalS, lang),
  };
  return { result: text(`${phase}.result`, values), detail: text(`${phase}.detail`, values) };
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const text = migrationTexts(lang);
  const { middle, cable, barsY } = layoutOf(layout);
  const isWide = layout === 'wide';
  const start = timeOf(input, 'migrate');
  const age = time - start;
  const stops = LATER_STOPS.map((stop) => start + stop);
  const handle: Handle = {
    action: 'migrate',
    // On a phone, the label is wider than the gap between the servers.
    ...(isWide ? cutPoint(cable) : { x: middle, y: barsY + 24 }),
    icon: ArrowRight,
    name: text('start.name'),
    label: text('start.label'),
  };
  const seconds = Math.round(realSecondsAt(STORY, age));
  return {
    picture: (
      <>
        <MigrationScene input={input} story={STORY} age={age} />
        <Label x={middle} y={cable[0].y - (isWide ? 30 : 46)} isBold>
          {`${STORY.gigabits}${isWide ? '\u00a0' : '\n'}Gbit/s`}
        </Label>
        {isWide && <Stopwatch x={middle} y={TOP + 16} seconds={seconds} opacity={eased(age, 0, 0.3)} />}
      </>
    ),
    ...sentenceFor(
      lang,
      [start, ...stops].findLastIndex((stop) => time >= stop),
    ),
    handles: age < 0 ? [handle] : [],
    nextStop: nextOf(time, [start + FIRST_ROUND_UNDER_WAY, ...stops]),
  };
}

export const ROUND_STATES = LATER_STOPS.map((stop) => momentAt(stop, { migrate: 0 }));
const COPIED = ROUND_STATES.slice(0, 1);

export const FAST_MIGRATION: Figure = {
  texts: (lang) => {
    const text = migrationTexts(lang);
    return { title: text('fast.title'), ask: text('fast.ask'), description: text('description') };
  },
  heights: { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height },
  frame,
  stills: [...COPIED, ...ROUND_STATES.slice(-1)],
  states: [momentAt(0), ...COPIED],
};
