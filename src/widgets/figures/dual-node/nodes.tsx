/** The reader switches off PMX1, and finds out how full the nodes may be for the shop to fit into PMX2. */
import { Power } from 'lucide-preact';
import {
  At,
  type Box,
  Cable,
  Customers,
  EmptyLot,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  failoverCase,
  formatPercent,
  GUEST_SIZE,
  Guest,
  Label,
  LanPath,
  type Layout,
  linear,
  liveFigureTexts,
  type Moment,
  mix,
  momentAt,
  nextOf,
  phaseAt,
  powerSwitchOf,
  QDevice,
  rounded,
  Server,
  Shop,
  type Slider,
  SliderTrack,
  Stopwatch,
  sliderValue,
  textsOfFigure,
  timeLapse,
  timeOf,
  twoServers,
  useLang,
} from '../authoring.ts';
import { dualNodeTexts } from './texts.ts';

const TOP = 108;
/** The shares of a node's memory that each guest can be set to need. */
const SHARES = [0.35, 0.4, 0.45, 0.5, 0.55, 0.6, 0.65];
/** What Proxmox VE and the ARC take of 64 GiB. A test compares it with the sizing model. */
const HOST_SHARE = 0.16;
const fits = (share: number): boolean => 2 * share + HOST_SHARE <= 1;
const shareOf = (moment: Moment): number => sliderValue(moment, 'ram') ?? 0.35;
/** Seconds of playback after the failure. */
const STORY = { voted: 0.8, started: 3.5, arrived: 4, open: 6.5, rest: 7.5 } as const;

function layoutOf(layout: Layout) {
  const scale = layout === 'wide' ? 1 : 0.66;
  const namesY = TOP + 61 + GUEST_SIZE.height * scale;
  const servers = twoServers(layout, TOP, namesY + 88 - TOP);
  const bottom = TOP + servers.left.height;
  const trackY = bottom + (layout === 'wide' ? 44 : 90);
  return {
    ...servers,
    namesY,
    qdevice: { x: servers.middle, y: 46 },
    stopwatch: { x: servers.middle, y: layout === 'wide' ? bottom - 40 : bottom + 32 },
    /** Every node has a place for its own guest, and a spare one for the other node's. */
    lotsOf: ({ x, width }: Box) => ({
      own: { x: x + width * 0.26, y: TOP + 44, scale },
      spare: { x: x + width * 0.74, y: TOP + 44, scale },
    }),
    track: { x: servers.middle - 138, y: trackY, width: 276 },
    height: trackY + 16,
  };
}

interface MemoryProps {
  readonly server: Box;
  readonly share: number;
  /** The running guests in the order in which they started, each with the part of its memory that it holds. */
  readonly guests: readonly (readonly [name: string, held: number])[];
}

function Memory({ server, share, guests }: MemoryProps) {
  const lang = useLang();
  const width = server.width - 14;
  const used = guests.reduce((sum, [, held]) => sum + held * share, 0);
  return (
    <At x={server.x + 7} y={server.y + server.height - 48}>
      <Label x={1} y={-7} anchor="start" colour="muted">
        RAM
      </Label>
      <Label x={width - 1} y={-7} anchor="end" colour={fits(used / 2) ? 'ink' : 'failed'} isBold>
        {formatPercent(rounded(used), lang)}
      </Label>
      <rect width={width} height={26} rx={4} fill="var(--sunken)" stroke="var(--line-strong)" />
      {guests.map(([name, held], at) => {
        const room = Math.min(share, 1 - at * share);
        const tone = at > 0 && !fits(used / 2) ? 'failed' : 'healthy';
        return (
          <At key={name} x={at * share * width} y={0} opacity={held * 10}>
            <rect
              width={rounded(width * Math.min(room, share * held))}
              height={26}
              rx={4}
              fill={`var(--${tone}-ground)`}
              stroke={`var(--${tone})`}
              stroke-width={1.5}
              stroke-dasharray={tone === 'failed' ? '4 3' : undefined}
            />
            <Label x={(room * width) / 2} y={18} colour={tone} opacity={linear(held, 0.9, 0.1)}>
              {name}
            </Label>
          </At>
        );
      })}
    </At>
  );
}

function ThirdVote({ input: { lang, layout }, age }: { readonly input: FrameInput; readonly age: number }) {
  const { left, right, qdevice } = layoutOf(layout);
  const hasVoted = age >= STORY.voted;
  const lineTo = (x: number) => [qdevice, { x, y: qdevice.y + 30 }, { x, y: TOP }] as const;
  return (
    <>
      <LanPath route={lineTo(left.x + left.width - 14)} tone="healthy" opacity={1 - eased(age, 0, 0.4)} />
      <LanPath route={lineTo(right.x + 14)} tone="healthy" />
      <QDevice {...qdevice} />
      <Label x={qdevice.x} y={16} isBold>
        {hasVoted ? dualNodeTexts(lang)('qdevice.for', { node: 'PMX2' }) : 'QDevice'}
      </Label>
    </>
  );
}

function NodesDrawing({ input, age }: { readonly input: FrameInput; readonly age: number }) {
  const { lang, layout, timeouts } = input;
  const [text, common] = [dualNodeTexts(lang), liveFigureTexts(lang)];
  const { left, right, cableAt, lotsOf, namesY, stopwatch } = layoutOf(layout);
  const [first, second] = [lotsOf(left), lotsOf(right)];
  const [shop, mail, spare] = [common('shop'), text('nodes.mail'), text('nodes.spare')];
  const { startedS, openS } = failoverCase(timeouts);
  const seconds = timeLapse(age, [
    [0, 0],
    [STORY.started, startedS],
    [STORY.open, openS],
  ]);
  const isOff = age >= 0;
  const isStarted = age >= STORY.started;
  const share = shareOf(input);
  const isOpen = age >= STORY.open && fits(share);
  const isRefused = age >= STORY.open && !fits(share);
  const shopTone = isRefused ? 'failed' : 'degraded';
  const running = 1 - eased(age, 0, 0.4);
  const booted = linear(age, STORY.started, STORY.open - STORY.started);
  const arrived = eased(age, STORY.started, 0.3);
  const names = [
    [first.own, shop, isOff ? 'muted' : 'ink'],
    [first.spare, spare, 'muted'],
    isRefused
      ? ([second.spare, text('nodes.noRoom'), 'failed'] as const)
      : ([second.spare, isStarted ? shop : spare, isStarted ? 'ink' : 'muted'] as const),
    [second.own, mail, 'ink'],
  ] as const;
  return (
    <>
      <ThirdVote input={input} age={age} />
      <Cable route={cableAt(TOP + 84)} />
      <Server
        {...left}
        name="PMX1"
        state={isOff ? 'off' : 'on'}
        badge={isOff ? { tone: 'unknown', text: common('server.off') } : undefined}
      />
      <Server {...right} name="PMX2" />
      <Shop {...first.own} open={running} />
      <EmptyLot {...first.spare} />
      <EmptyLot {...second.spare} opacity={1 - arrived} />
      <Shop
        {...second.spare}
        open={fits(share) ? booted : 0}
        opacity={arrived}
        tone={isOpen ? 'healthy' : shopTone}
      />
      <Guest {...second.own} open={1}>
        <path d="M-11-7h22v14h-22zl11 8l11-8" fill="none" stroke-width={1.6} />
      </Guest>
      {names.map(([{ x }, name, colour]) => (
        <Label key={x} x={x} y={namesY} colour={colour}>
          {name}
        </Label>
      ))}
      <Memory server={left} share={share} guests={[[shop, running]]} />
      <Memory
        server={right}
        share={share}
        guests={[
          [mail, 1],
          [shop, booted],
        ]}
      />
      <Customers
        x={mix(first.own.x + 18, second.spare.x - 6, isOpen ? eased(age, STORY.open, 1) : 0)}
        y={TOP - 22}
        areTurnedAway={isOff && !isOpen}
      />
      <Label
        x={first.own.x + 18}
        y={TOP - (isOff ? 61 : 44)}
        colour={isOff ? 'failed' : 'muted'}
        opacity={isOpen ? 0 : 1}
      >
        {common(isOff ? 'customers.turnedAway' : 'customers')}
      </Label>
      <Stopwatch {...stopwatch} seconds={seconds} opacity={eased(age, 0, 0.3)} />
    </>
  );
}

function outcomeOf(share: number) {
  if (!fits(share)) return 2 * share <= 1 ? 'full' : 'over';
  return share === SHARES.findLast(fits) ? 'limit' : 'both';
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const [text, common] = [dualNodeTexts(lang), liveFigureTexts(lang)];
  const { left, track } = layoutOf(layout);
  const failure = timeOf(input, 'fail');
  const share = shareOf(input);
  const stops = { starting: failure + STORY.arrived, rest: failure + STORY.rest };
  const step = phaseAt(time, 'running', { failed: failure, ...stops });
  const phase = step === 'rest' ? outcomeOf(share) : step;
  const shares = { one: formatPercent(share, lang), both: formatPercent(2 * share, lang) };
  const powerSwitch = {
    action: 'fail',
    ...powerSwitchOf(left),
    icon: Power,
    name: common('switchOff.name', { name: 'PMX1' }),
    label: layout === 'wide' ? common('switchOff') : text('nodes.off'),
    labelSide: 'right',
  } as const;
  const slider: Slider = {
    action: 'ram',
    ...track,
    values: SHARES,
    value: share,
    name: text('nodes.slider'),
    valueText: shares.one,
  };
  return {
    picture: (
      <>
        <NodesDrawing input={input} age={time - failure} />
        <SliderTrack {...slider} />
      </>
    ),
    result: text(`nodes.${phase}.result`, shares),
    detail: text(`nodes.${phase}.detail`, { ...shares, host: formatPercent(HOST_SHARE, lang) }),
    handles: phase === 'running' ? [powerSwitch] : [],
    sliders: [slider],
    nextStop: nextOf(time, [failure + STORY.voted + 0.2, ...Object.values(stops)]),
  };
}

const FAILED_OVER = momentAt(STORY.rest, { fail: 0 });

export const NODES: Figure = {
  texts: textsOfFigure(dualNodeTexts, 'nodes'),
  heights: { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height },
  frame,
  stills: [0.4, 0.6].map((value) => ({
    ...FAILED_OVER,
    actions: [{ name: 'ram', at: 0, value }, ...FAILED_OVER.actions],
  })),
  states: [momentAt(0), FAILED_OVER],
};
