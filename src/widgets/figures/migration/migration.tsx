/**
 * The reader starts a live migration. Its rounds shrink until a short pause is enough. `story.ts` has the times of the
 * rounds and of the pause, which are its steps.
 */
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
import { IDLE_S, type Story, SWITCH_S, storyOf } from './story.ts';
import { migrationTexts } from './texts.ts';

const TOP = 46;
export const FAST_GIGABITS = 10;
/** The customers' first label fades out in this share of the shop's move, and the second fades in at its end. */
const LABEL_FADE = 1 / 8;

export function layoutOf(layout: Layout) {
  const grid = gridSpanOf(layout);
  const servers = twoServers(layout, TOP, grid.bottom + 27);
  const barsY = TOP + servers.left.height + 10;
  const cable = servers.cableAt(TOP + (grid.top + grid.bottom) / 2);
  return { ...servers, cable, barsY, height: barsY + BARS_HEIGHT + 2 };
}

/** How long a real migration would have run by now. */
const realSecondsAt = ({ steps }: Story, elapsedS: number): number =>
  steps.reduce((sum, { realS, start, end }) => sum + realS * linear(elapsedS, start, end - start), 0);

interface Props {
  readonly input: FrameInput;
  readonly story: Story;
  /** Seconds of playback since the migration began, and negative before that. */
  readonly elapsedS: number;
}

/** The shop never lowers its shutter, and its customers follow it to PMX2. */
function MovingShop({ input: { lang, layout }, story, elapsedS }: Props) {
  const text = migrationTexts(lang);
  const { left, right } = layoutOf(layout);
  const moved = eased(elapsedS, story.switched - SWITCH_S, SWITCH_S);
  const server = { ...left, x: mix(left.x, right.x, moved) };
  const isPaused = story.steps.some(
    ({ isPause, start, end }) => isPause && elapsedS >= start && elapsedS < end,
  );
  const lotY = TOP + (layout === 'wide' ? 44 : 41);
  const crowdX = shopFrontOf(server, layout).x;
  return (
    <>
      <EmptyLot x={shopFrontOf(left, layout).x} y={lotY} opacity={moved} />
      <EmptyLot x={shopFrontOf(right, layout).x} y={lotY} opacity={1 - moved} />
      <LabelledShop
        layout={layout}
        server={server}
        open={1}
        status={isPaused ? text('shop.paused') : liveFigureTexts(lang)('shop.open')}
        tone={isPaused ? 'degraded' : undefined}
      >
        {isPaused && <path d="M-4-6V6M4-6V6" stroke="var(--degraded)" stroke-width={4} />}
      </LabelledShop>
      <Customers x={crowdX} y={24} />
      <Label x={crowdX + 40} y={20} anchor="start" colour="muted" opacity={1 - linear(moved, 0, LABEL_FADE)}>
        {text('customers.served')}
      </Label>
      <Label
        x={crowdX - 40}
        y={20}
        anchor="end"
        colour="healthy"
        opacity={linear(moved, 1 - LABEL_FADE, LABEL_FADE)}
      >
        {text('customers.kept')}
      </Label>
    </>
  );
}

export function MigrationDrawing(props: Props) {
  const { input, story, elapsedS } = props;
  const { layout } = input;
  const { left, right, cable, barsY } = layoutOf(layout);
  // A link that is ten times as fast is 3.5 units thicker.
  const weight = 1.5 + 3.5 * Math.log10(story.gigabits);
  return (
    <>
      <Cable route={cable} weight={weight} />
      <Server {...left} name="PMX1" />
      <Server {...right} name="PMX2" />
      <MovingShop {...props} />
      <Memory layout={layout} story={story} elapsedS={elapsedS} left={left} right={right} cable={cable} />
      <RoundBars story={story} elapsedS={elapsedS} y={barsY} width={WIDTHS[layout]} />
    </>
  );
}

const STORY = storyOf(FAST_GIGABITS);
/** The figure stops just after each step, when nothing is on the cable. Its sentence changes there. */
const STEP_ENDS_S = STORY.steps.map(({ end }) => end + IDLE_S);
/** One more stop shows the first round under way. */
const MID_FIRST_ROUND_S = 4;

/** `at` is the index of the current step: -1 before the start, and past the last step at the end. */
function phaseOf(at: number) {
  const step = STORY.steps[at];
  if (at < 0) return 'fast.ready';
  if (!step) return 'fast.end';
  if (step.isPause) return 'pause';
  return at === 0 ? 'fast.first' : 'fast.again';
}

function sentenceFor(lang: Lang, at: number): Pick<Frame, 'result' | 'detail'> {
  const text = migrationTexts(lang);
  const step = STORY.steps[at];
  const phase = phaseOf(at);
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
  const elapsedS = time - start;
  const stops = STEP_ENDS_S.map((end) => start + end);
  const currentStep = [start, ...stops].findLastIndex((stop) => time >= stop);
  const handle: Handle = {
    action: 'migrate',
    // On a phone, the label is wider than the gap between the servers.
    ...(isWide ? cutPoint(cable) : { x: middle, y: barsY + 24 }),
    icon: ArrowRight,
    name: text('start.name'),
    label: text('start.label'),
  };
  const seconds = Math.round(realSecondsAt(STORY, elapsedS));
  return {
    picture: (
      <>
        <MigrationDrawing input={input} story={STORY} elapsedS={elapsedS} />
        <Label x={middle} y={cable[0].y - (isWide ? 30 : 46)} isBold>
          {`${STORY.gigabits}${isWide ? '\u00a0' : '\n'}Gbit/s`}
        </Label>
        {isWide && <Stopwatch x={middle} y={TOP + 16} seconds={seconds} opacity={eased(elapsedS, 0, 0.3)} />}
      </>
    ),
    ...sentenceFor(lang, currentStep),
    handles: elapsedS < 0 ? [handle] : [],
    nextStop: nextOf(time, [start + MID_FIRST_ROUND_S, ...stops]),
  };
}

export const ROUND_STATES = STEP_ENDS_S.map((stop) => momentAt(stop, { migrate: 0 }));
const AFTER_FIRST_ROUND = ROUND_STATES.slice(0, 1);

export const FAST_MIGRATION: Figure = {
  texts: (lang) => {
    const text = migrationTexts(lang);
    return { title: text('fast.title'), ask: text('fast.ask'), description: text('description') };
  },
  heights: { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height },
  frame,
  stills: [...AFTER_FIRST_ROUND, ...ROUND_STATES.slice(-1)],
  states: [momentAt(0), ...AFTER_FIRST_ROUND],
};
