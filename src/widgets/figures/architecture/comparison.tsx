/** The three architectures, one below the other. The reader lets PMX1 fail in all of them at once. */
import { Zap } from 'lucide-preact';
import {
  Customer,
  durationText,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  failoverCase,
  Label,
  type Layout,
  momentAt,
  nextOf,
  phaseAt,
  Ring,
  timeLapse,
  timeOf,
  WIDTHS,
} from '../authoring.ts';
import { ArchitectureRow, ColumnHeadings, REOPENING, SHUTTER_S } from './ArchitectureRow.tsx';
import { OUTCOMES, REPAIR_S } from './outcomes.ts';
import { COMPACT, type Row, type Shape, serverOf } from './Row.tsx';
import { architectureTexts } from './texts.ts';

const FLAT: Shape = {
  width: 138,
  height: 87,
  shop: { x: 27, y: 41, scale: 0.52 },
  disk: { x: 52, y: 37, width: 81, height: 45 },
};

const LAYOUTS = {
  wide: { shape: FLAT, left: 148, top: 32, pitch: 128 },
  // The customers stand beside the shop.
  narrow: { shape: { ...COMPACT, shop: { ...COMPACT.shop, x: 24 } }, left: 4, top: 44, pitch: 150 },
} as const;

export function rowOf(layout: Layout, at: number): Row {
  const { shape, left, top, pitch } = LAYOUTS[layout];
  return { shape, left, right: WIDTHS[layout] - 4, top: top + at * pitch };
}

export const heightOf = (layout: Layout, rows: number): number =>
  rowOf(layout, rows - 1).top + LAYOUTS[layout].shape.height + 5;

/** From this second of playback on, hours pass instead of minutes. */
const HOURS_FROM = 10.5;
const END = REOPENING.repair + SHUTTER_S;

function realSeconds({ timeouts }: FrameInput, age: number): number {
  const { openS } = failoverCase(timeouts);
  return timeLapse(age, [
    [0, 0],
    [REOPENING.failover, openS],
    [HOURS_FROM, (openS * HOURS_FROM) / REOPENING.failover],
    [REOPENING.repair, REPAIR_S],
  ]);
}

/** Beside the single node: the progress of its repair, and the customers that it turns away meanwhile. */
function Repair({
  input: { lang, layout },
  age,
  seconds,
}: {
  readonly input: FrameInput;
  readonly age: number;
  readonly seconds: number;
}) {
  const text = architectureTexts(lang);
  const row = rowOf(layout, 0);
  const { x, y } = serverOf(row, 1);
  const share = seconds / REPAIR_S;
  const places = Math.floor((row.right - x) / 22);
  const bottom = y + row.shape.height;
  return (
    <g opacity={eased(age, 0.5, 0.5)}>
      <Ring x={x + 14} y={y + 14} radius={11} share={share} colour={share < 1 ? 'degraded' : 'healthy'} />
      <Label x={x + 36} y={y + 19} anchor="start">
        {text(share < 1 ? 'repair.waiting' : 'repair.done')}
      </Label>
      {Array.from({ length: places }, (_, at) => (
        <Customer
          key={at}
          x={x + 12 + at * 22}
          y={bottom - 34}
          scale={0.85}
          state="turnedAway"
          opacity={age >= HOURS_FROM ? Math.min(1, share * places - at) : 0}
        />
      ))}
      <Label x={x} y={bottom - 4} anchor="start" colour="failed" opacity={eased(age, HOURS_FROM, 0.5)}>
        {text('turnedAway')}
      </Label>
    </g>
  );
}

function ComparisonDrawing({ input, age }: { readonly input: FrameInput; readonly age: number }) {
  const { layout } = input;
  const seconds = realSeconds(input, age);
  const ruleAbove = (at: number) =>
    `M4 ${rowOf(layout, at).top - (layout === 'wide' ? 31 : 24)}H${WIDTHS[layout] - 4}`;
  return (
    <>
      <path d={ruleAbove(1) + ruleAbove(2)} stroke="var(--line)" />
      {layout === 'narrow' && <ColumnHeadings />}
      {OUTCOMES.map((outcome, at) => (
        <ArchitectureRow
          key={at}
          input={input}
          row={rowOf(layout, at)}
          outcome={outcome}
          age={age}
          seconds={seconds}
        />
      ))}
      {age >= 0 && <Repair input={input} age={age} seconds={seconds} />}
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time, timeouts } = input;
  const text = architectureTexts(lang);
  const failure = timeOf(input, 'fail');
  const age = time - failure;
  const stops = {
    failover: failure + REOPENING.failover + 1,
    waiting: failure + HOURS_FROM + 1,
    repaired: failure + END,
  };
  const phase = phaseAt(time, 'running', { closed: failure, ...stops });
  const times = { failover: durationText(Math.round(failoverCase(timeouts).openS / 60) * 60) };
  const free = serverOf(rowOf(layout, 0), 1);
  const handle = {
    action: 'fail',
    x: free.x + 22,
    y: free.y + free.height / 2,
    icon: Zap,
    name: text('fail.name'),
    label: text('fail'),
    labelSide: 'right',
  } as const;
  return {
    picture: <ComparisonDrawing input={input} age={age} />,
    result: text(`${phase}.result`, times),
    detail: text(`${phase}.detail`, times),
    handles: phase === 'running' ? [handle] : [],
    nextStop: nextOf(time, [failure + 2, ...Object.values(stops)]),
  };
}

export const COMPARISON: Figure = {
  texts: (lang) => {
    const text = architectureTexts(lang);
    return { title: text('title'), ask: text('ask'), description: text('description') };
  },
  heights: { wide: heightOf('wide', OUTCOMES.length), narrow: heightOf('narrow', OUTCOMES.length) },
  frame,
  stills: [momentAt(0), momentAt(END, { fail: 0 })],
};
