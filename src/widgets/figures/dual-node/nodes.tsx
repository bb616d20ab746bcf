/** The reader switches off PMX1, and the shop restarts in the memory that PMX2 has kept free. */
import { Power } from 'lucide-preact';
import { formatPercent } from '../../../availability/notation/percent.ts';
import type { Lang } from '../../../i18n/language.ts';
import { At } from '../../ui/drawings/cast/At.tsx';
import { Cable, LanPath } from '../../ui/drawings/cast/Cable.tsx';
import { Customers } from '../../ui/drawings/cast/Customer.tsx';
import { type Box, mix, rounded } from '../../ui/drawings/cast/geometry.ts';
import { Label } from '../../ui/drawings/cast/Label.tsx';
import { QDevice, Server } from '../../ui/drawings/cast/Server.tsx';
import { EmptyLot, GUEST_SIZE, Guest, Shop } from '../../ui/drawings/cast/Shop.tsx';
import { Stopwatch } from '../../ui/drawings/cast/Timer.tsx';
import type { Figure, Frame, FrameInput, Layout } from '../../ui/live-figure/figure.ts';
import { liveFigureTexts } from '../../ui/live-figure/texts.ts';
import { eased, linear, momentAt, nextOf, timeLapse, timeOf } from '../../ui/live-figure/time.ts';
import { failoverCase } from '../failover-case.ts';
import { powerSwitchOf, twoServers } from '../two-servers.tsx';
import { dualNodeTexts } from './texts.ts';

const TOP = 108;
/** The share of a node's memory that each guest needs. */
const GUEST_MEMORY = 0.4;
/** Seconds of playback after the failure. */
const STORY = { voted: 0.8, started: 3.5, open: 6.5, rest: 7.5 } as const;

function layoutOf(layout: Layout) {
  const scale = layout === 'wide' ? 1 : 0.66;
  const namesY = TOP + 61 + GUEST_SIZE.height * scale;
  const servers = twoServers(layout, TOP, namesY + 88 - TOP);
  const bottom = TOP + servers.left.height;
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
    height: bottom + (layout === 'wide' ? 16 : 48),
  };
}

interface MemoryProps {
  readonly lang: Lang;
  readonly server: Box;
  /** The running guests in the order in which they started, each with the part of its memory that it holds. */
  readonly guests: readonly (readonly [name: string, held: number])[];
}

function Memory({ lang, server, guests }: MemoryProps) {
  const width = server.width - 14;
  const block = width * GUEST_MEMORY;
  const used = guests.reduce((sum, [, held]) => sum + held * GUEST_MEMORY, 0);
  return (
    <At x={server.x + 7} y={server.y + server.height - 48}>
      <Label x={1} y={-7} anchor="start" colour="muted">
        RAM
      </Label>
      <Label x={width - 1} y={-7} anchor="end" isBold>
        {formatPercent(rounded(used), lang)}
      </Label>
      <rect width={width} height={26} rx={4} fill="var(--sunken)" stroke="var(--line-strong)" />
      {guests.map(([name, held], at) => (
        <At key={name} x={at * block} y={0} opacity={held * 10}>
          <rect
            width={rounded(block * held)}
            height={26}
            rx={4}
            fill="var(--healthy-ground)"
            stroke="var(--healthy)"
            stroke-width={1.5}
          />
          <Label x={block / 2} y={18} colour="healthy" opacity={linear(held, 0.9, 0.1)}>
            {name}
          </Label>
        </At>
      ))}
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

function NodesScene({ input, age }: { readonly input: FrameInput; readonly age: number }) {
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
  const isOpen = age >= STORY.open;
  const running = 1 - eased(age, 0, 0.4);
  const booted = linear(age, STORY.started, STORY.open - STORY.started);
  const arrived = eased(age, STORY.started, 0.3);
  const names = [
    [first.own, shop, isOff ? 'muted' : 'ink'],
    [first.spare, spare, 'muted'],
    [second.spare, isStarted ? shop : spare, isStarted ? 'ink' : 'muted'],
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
      <Shop {...second.spare} open={booted} opacity={arrived} tone={isOpen ? 'healthy' : 'degraded'} />
      <Guest {...second.own} open={1}>
        <path d="M-11-7h22v14h-22zl11 8l11-8" fill="none" stroke-width={1.6} />
      </Guest>
      {names.map(([{ x }, name, colour]) => (
        <Label key={x} x={x} y={namesY} colour={colour}>
          {name}
        </Label>
      ))}
      <Memory lang={lang} server={left} guests={[[shop, running]]} />
      <Memory
        lang={lang}
        server={right}
        guests={[
          [mail, 1],
          [shop, booted],
        ]}
      />
      <Customers
        x={mix(first.own.x + 18, second.spare.x - 6, eased(age, STORY.open, 1))}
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

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const text = dualNodeTexts(lang);
  const failure = timeOf(input, 'fail');
  const age = time - failure;
  const phases = [
    ['both', STORY.open],
    ['starting', STORY.started],
    ['failed', 0],
  ] as const;
  const phase = phases.find(([, start]) => age >= start)?.[0] ?? 'running';
  const shares = { one: formatPercent(GUEST_MEMORY, lang), both: formatPercent(2 * GUEST_MEMORY, lang) };
  const powerSwitch = {
    action: 'fail',
    ...powerSwitchOf(layoutOf(layout).left),
    icon: Power,
    name: liveFigureTexts(lang)('switchOff.name', { name: 'PMX1' }),
    label: layout === 'wide' ? liveFigureTexts(lang)('switchOff') : undefined,
    labelSide: 'right',
  } as const;
  return {
    picture: <NodesScene input={input} age={age} />,
    result: text(`nodes.${phase}.result`, shares),
    detail: text(`nodes.${phase}.detail`, shares),
    handles: phase === 'running' ? [powerSwitch] : [],
    nextStop: nextOf(time, [failure + STORY.voted + 0.2, failure + STORY.rest]),
  };
}

export const NODES: Figure = {
  texts: (lang) => {
    const text = dualNodeTexts(lang);
    return { title: text('nodes.title'), ask: text('nodes.ask'), description: text('nodes.description') };
  },
  heights: { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height },
  frame,
  stills: [momentAt(0), momentAt(STORY.rest, { fail: 0 })],
};
