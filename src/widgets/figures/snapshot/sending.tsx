/** The shop's disk on two nodes. The first transfer carries all of it, and each later one only what has changed. */
import { Hourglass, Send } from 'lucide-preact';
import { separators } from '#i18n/language.ts';
import {
  between,
  coordinates,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  Label,
  linear,
  momentAt,
  nextOf,
  type Point,
  Server,
  Stopwatch,
  secondsText,
  textsOfFigure,
  WIDTHS,
} from '../authoring.ts';
import { snapshotTexts } from './texts.ts';
import { GIGABITS_PER_S, SQUARE_GB, SQUARES, secondsFor, type Transfer, transfersIn } from './transfers.ts';

const PITCH = 10;
const FLIGHT_S = 1;
/** One square leaves so long after the one before. */
const GAP_S = 0.02;
/** The reader can wait for up to an hour between two transfers. */
const MOST_WAITS = 12;
const PLACES = {
  wide: { columns: 20, send: { x: 262, y: 104 }, wait: { x: 338, y: 104 } },
  narrow: { columns: 10, send: { x: 160, y: 104 }, wait: { x: 160, y: 184 } },
} as const;
const ALL = Array.from({ length: SQUARES }, (_, square) => square);

/** How long a transfer plays. The stopwatch shows its real time. */
const playbackOf = ({ squares }: Transfer): number => FLIGHT_S + (squares.length - 1) * GAP_S;

const LOOKS = {
  free: { fill: 'none', stroke: 'var(--line)' },
  stored: { fill: 'var(--data-sector-ground)', stroke: 'var(--data-sector)', 'stroke-width': 0.6 },
  streaming: { fill: 'var(--data-sector)', stroke: 'var(--panel)' },
  changed: { fill: 'var(--data-sector)', stroke: 'var(--data-sector)', 'stroke-width': 3 },
} as const;

/** One path for all squares, each given by its upper left corner. */
function Squares({ at, look }: { readonly at: readonly Point[]; readonly look: keyof typeof LOOKS }) {
  return <path d={at.map((corner) => `M${coordinates(corner)}h8v8h-8z`).join('')} {...LOOKS[look]} />;
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const text = snapshotTexts(lang);
  const { transfers, unsent } = transfersIn(input);
  const [first, latest] = [transfers[0], transfers.at(-1)];
  const isFull = first === latest;
  const arrivedAt = latest ? latest.at + playbackOf(latest) : 0;
  const isSending = time < arrivedAt;
  const phaseOf = () => {
    if (!latest) return 'empty';
    if (isSending) return isFull ? 'sendingAll' : 'sendingChanges';
    if (unsent.length > 0) return 'behind';
    return isFull ? 'full' : 'incremental';
  };
  const phase = phaseOf();

  const { columns, ...places } = PLACES[layout];
  const size = { width: columns * PITCH + 14, height: (SQUARES / columns) * PITCH + 60 };
  const [left, right] = [2, WIDTHS[layout] - size.width - 2];
  const middle = WIDTHS[layout] / 2;
  const on = (x: number) => (square: number) => ({
    x: x + 8 + (square % columns) * PITCH,
    y: 46 + Math.floor(square / columns) * PITCH,
  });
  const moving = (latest?.squares ?? []).map((square, at) => {
    const share = eased(time, (latest?.at ?? 0) + at * GAP_S, FLIGHT_S);
    return { square, share, place: between(on(left)(square), on(right)(square), share) };
  });
  const received = isFull ? moving.filter(({ share }) => share === 1).map(({ square }) => square) : ALL;
  const marked = moving.filter(({ share }) => (isFull ? share > 0 && share < 1 : phase !== 'behind'));
  const changed = isFull ? unsent : [...unsent, ...marked.map(({ square }) => square)];
  const gigabytes = (squares: number): string =>
    String(squares * SQUARE_GB).replace('.', separators[lang].decimal);
  const seconds = secondsFor(latest?.squares.length ?? 0);
  const values = {
    total: gigabytes(SQUARES),
    square: gigabytes(1),
    sent: gigabytes(latest?.squares.length ?? 0),
    changed: gigabytes(unsent.length),
    rate: GIGABITS_PER_S,
    minutes: Math.round(secondsFor(SQUARES) / 60),
    seconds: secondsText(seconds),
  };
  const status =
    isSending || unsent.length > 0
      ? ({ tone: 'degraded', text: text('outdated') } as const)
      : ({ tone: 'healthy', text: text('current') } as const);
  const handleOf = (action: 'send' | 'wait'): Handle => ({
    action,
    ...places[action],
    icon: action === 'send' ? Send : Hourglass,
    label: text(`choice.${action}`),
    name: text(`${action}.name`),
  });
  const canWait = latest !== undefined && unsent.length < MOST_WAITS;
  const handles = [...(unsent.length > 0 ? [handleOf('send')] : []), ...(canWait ? [handleOf('wait')] : [])];
  return {
    picture: (
      <>
        <path d={`M${left + size.width} 66H${right}`} stroke="var(--cable)" stroke-width={3} />
        <Label x={middle} y={56} colour="muted">
          {text('rate', values)}
        </Label>
        <Server x={left} y={4} {...size} name="PMX1" />
        <Server
          x={right}
          y={4}
          {...size}
          name="PMX2"
          badge={received.length === SQUARES ? status : undefined}
        />
        <Squares at={ALL.map(on(left))} look="stored" />
        {received.length < SQUARES && <Squares at={ALL.map(on(right))} look="free" />}
        <Squares at={received.map(on(right))} look="stored" />
        <Squares
          at={latest ? [...changed.map(on(left)), ...marked.map(({ place }) => place)] : []}
          look={phase === 'sendingAll' ? 'streaming' : 'changed'}
        />
        {[first, isFull ? undefined : latest].map((transfer, row) => {
          if (!transfer) return null;
          const y = size.height + 40 + row * 30;
          const share = linear(time, transfer.at, playbackOf(transfer));
          return (
            <g key={row}>
              <Label x={middle + 26} y={y + 6} anchor="end">
                {text(row === 0 ? 'row.full' : 'row.incremental', values)}
              </Label>
              <Stopwatch x={middle + 86} y={y} seconds={share * secondsFor(transfer.squares.length)} />
            </g>
          );
        })}
      </>
    ),
    result: text(`${phase}.result`, values),
    detail: text(`${phase}.detail`, values),
    handles: isSending ? [] : handles,
    nextStop: nextOf(time, [arrivedAt]),
  };
}

const FIRST = momentAt(5, { send: 0 });
const BEHIND = momentAt(5, { send: 0, wait: 5 });
const SECOND = { time: 8, actions: [...BEHIND.actions, { name: 'send', at: 6 }] };

export const SENDING: Figure = {
  texts: textsOfFigure(snapshotTexts, 'send'),
  heights: { wide: 248, narrow: 348 },
  frame,
  stills: [FIRST, SECOND],
  states: [FIRST, BEHIND, SECOND],
};
