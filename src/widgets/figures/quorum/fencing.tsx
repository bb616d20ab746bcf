/** Three nodes with HA. The reader cuts PMX1 off, which resets itself before the majority starts the shop. */
import { Scissors } from 'lucide-preact';
import {
  Cable,
  Customers,
  cutPoint,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  failoverCase,
  HaMark,
  haMarkOf,
  Label,
  LabelledShop,
  type Layout,
  linear,
  liveFigureTexts,
  mix,
  momentAt,
  nextOf,
  phaseAt,
  Ring,
  type Route,
  Server,
  Stopwatch,
  shopFrontOf,
  textsOfFigure,
  timeOf,
  twoServers,
  WIDTHS,
} from '../authoring.ts';
import { countOf } from './count.ts';
import { trayOf, voterHeight } from './PairDrawing.tsx';
import { type Change, nodeLook, Recount, recountDuration, settled } from './Recount.tsx';
import { quorumTexts } from './texts.ts';

/** Real seconds per second of playback. */
const SPEED = 12;
const TOP = 50;
const THIRD = { gap: 20, height: 86 } as const;
const SHUTTER_S = 0.4;

const CONNECTED = countOf({ votes: [1, 1, 1] });
const CUT_OFF = countOf({ ...CONNECTED.situation, isCut: true });

function layoutOf(layout: Layout) {
  const { left, right, middle, cableAt } = twoServers(layout, TOP, voterHeight(layout));
  const third = { ...right, y: TOP + right.height + THIRD.gap, height: THIRD.height };
  const [start, end] = cableAt(TOP + 96);
  const fork = { ...end, x: end.x - (layout === 'wide' ? 40 : 15) };
  const bottom = third.y + third.height;
  const thirdY = third.y + 54;
  const branch: Route = [{ x: third.x, y: thirdY }, { x: fork.x, y: thirdY }, fork];
  return {
    first: { ...left, height: bottom - TOP },
    second: right,
    third,
    cable: [start, fork] as const,
    others: [[end, fork] as const, branch],
    fork,
    stopwatch: { x: middle, y: layout === 'wide' ? TOP + 24 : bottom + 32 },
    height: bottom + (layout === 'wide' ? 14 : 48),
  };
}

/** The times of playback, in seconds after the cut. */
function storyOf({ timeouts }: FrameInput) {
  const { resetS, startedS, openS } = failoverCase(timeouts);
  return { reset: resetS / SPEED, started: startedS / SPEED, open: openS / SPEED };
}

function FencingDrawing({ input, change }: { readonly input: FrameInput; readonly change: Change }) {
  const { lang, layout } = input;
  const [text, common] = [quorumTexts(lang), liveFigureTexts(lang)];
  const { first, second, third, cable, others, fork, stopwatch } = layoutOf(layout);
  const { age } = change;
  const { reset, started, open } = storyOf(input);
  const votes = age >= 0 ? change : settled(CONNECTED);
  const isReset = age >= reset;
  const isOffline = isReset && age < open;
  const standby =
    age >= open
      ? common('shop.open')
      : age >= started
        ? common('shop.starting')
        : age >= recountDuration(change)
          ? text('shop.waits')
          : common('shop.notStarted');
  const ring = { x: first.x + first.width / 2, y: TOP + second.height + 20 };
  const seconds = linear(age, 0, open) * open * SPEED;
  const timer = isReset ? 'hasReset' : age >= 0 ? 'countdown' : 'timer';
  const customersX = mix(shopFrontOf(first, layout).x, shopFrontOf(second, layout).x, eased(age, open, 1));
  return (
    <>
      <Cable route={cable} cut={eased(age, 0, 0.45)} plugs="start" />
      {others.map((route, at) => (
        <Cable key={at} route={route} plugs="start" />
      ))}
      <circle cx={fork.x} cy={fork.y} r={4} fill="var(--cable)" />
      <Server
        {...first}
        name="PMX1"
        {...(isReset
          ? { state: 'fenced', badge: { tone: 'fenced', text: common('server.fenced') } }
          : nodeLook(lang, votes, 1))}
      />
      <Server {...second} name="PMX2" {...nodeLook(lang, votes, 2)} />
      <Server {...third} name="PMX3" {...nodeLook(lang, votes, 3)} />
      <LabelledShop
        layout={layout}
        server={first}
        open={1 - eased(age, reset, SHUTTER_S)}
        status={common(isReset ? 'shop.closed' : 'shop.open')}
        tone={isReset ? 'unknown' : undefined}
      />
      <LabelledShop
        layout={layout}
        server={second}
        open={linear(age, started, open - started)}
        status={standby}
        tone={age >= started && age < open ? 'degraded' : undefined}
      />
      <HaMark {...haMarkOf(first, layout)} opacity={1 - eased(age, started, SHUTTER_S)} />
      <HaMark {...haMarkOf(second, layout)} opacity={eased(age, started, SHUTTER_S)} />
      <Ring {...ring} share={1 - linear(age, 0, reset)} colour={age >= 0 ? 'fenced' : 'unknown'}>
        {String(age >= 0 ? Math.round(Math.max(0, reset * SPEED - seconds)) : input.timeouts.watchdogS)}
      </Ring>
      <Label x={ring.x} y={ring.y + 39} colour={age >= 0 ? 'fenced' : 'muted'}>
        {text(`fencing.${timer}`)}
      </Label>
      <Recount
        change={votes}
        trays={[
          trayOf(first, layout),
          trayOf(second, layout),
          { x: third.x + third.width / 2, y: third.y + 53 },
        ]}
        unlabelled={3}
      />
      <Customers x={customersX} y={26} areTurnedAway={isOffline} />
      <Label
        x={shopFrontOf(first, layout).x + 42}
        y={isOffline ? 22 : 32}
        anchor="start"
        colour={isOffline ? 'failed' : 'muted'}
        opacity={1 - eased(age, open, 0.1)}
      >
        {common(isOffline ? 'customers.turnedAway' : 'customers')}
      </Label>
      <Stopwatch {...stopwatch} seconds={Math.round(seconds)} opacity={eased(age, 0, 0.3)} />
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const text = quorumTexts(lang);
  const cut = timeOf(input, 'cut');
  const isCut = time >= cut;
  const change: Change = { before: CONNECTED, after: isCut ? CUT_OFF : CONNECTED, age: time - cut };
  const { reset, started, open } = storyOf(input);
  const stops = {
    minority: cut + recountDuration(change) + 0.1,
    reset: cut + reset + SHUTTER_S,
    starting: cut + started + SHUTTER_S,
    open: cut + open + 1,
  };
  const phase = phaseAt(time, 'connected', { counting: cut, ...stops });
  const votes = { total: change.after.tallies.get(2)?.total ?? 0, expected: CONNECTED.expected };
  const scissors = {
    action: 'cut',
    ...cutPoint(layoutOf(layout).cable),
    ...(layout === 'narrow' && { x: WIDTHS.narrow / 2 }),
    icon: Scissors,
    name: text('cut.name'),
    label: liveFigureTexts(lang)('cut'),
    labelSide: 'above',
  } as const;
  return {
    picture: <FencingDrawing input={input} change={change} />,
    ...(phase === 'counting'
      ? { result: text('votes.counting'), detail: '' }
      : { result: text(`fencing.${phase}.result`), detail: text(`fencing.${phase}.detail`, votes) }),
    handles: isCut ? [] : [scissors],
    nextStop: nextOf(time, Object.values(stops)),
  };
}

const afterCut = (seconds: number) => momentAt(seconds, { cut: 0 });

export const FENCING: Figure = {
  texts: textsOfFigure(quorumTexts, 'fencing'),
  heights: { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height },
  frame,
  stills: [afterCut(2.5), afterCut(20)],
  states: [momentAt(0), afterCut(2.5), afterCut(7), afterCut(20)],
};
