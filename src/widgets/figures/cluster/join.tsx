/** The reader joins two servers, and each web interface then lists both. PMX2 is empty, as a joining node must be. */
import { Plug } from 'lucide-preact';
import {
  At,
  BELOW_SHOP,
  type Box,
  between,
  Cable,
  cutPoint,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  Label,
  type Layout,
  momentAt,
  nextOf,
  type Placement,
  type Point,
  pathThrough,
  Shop,
  textsOfFigure,
  timeOf,
} from '../authoring.ts';
import { overCable, Pair, pairLayout } from './Pair.tsx';
import { configurationTexts } from './texts.ts';

const WINDOW = { height: 108, bar: 24 } as const;
const ROW = { width: 102, pitch: 25 } as const;
/** In seconds after the reader's action. The entries cross the cable one after the other. */
const STORY = { plugged: 0.6, first: 0.8, second: 2.6, travel: 1.8, done: 4.5 } as const;

const layoutOf = (layout: Layout) =>
  pairLayout(layout, BELOW_SHOP[layout] + WINDOW.height + 14, BELOW_SHOP[layout] + 68);

function windowOf({ x, y, width }: Box, layout: Layout): Box {
  const inset = layout === 'wide' ? 11 : 4;
  return { x: x + inset, y: y + BELOW_SHOP[layout] + 4, width: width - 2 * inset, height: WINDOW.height };
}

/** The centre of an entry that begins in the row `at` of a window's list and has so many rows. */
const placeIn = ({ x, y }: Box, at: number, rows: number): Point => ({
  x: x + 8 + ROW.width / 2,
  y: y + WINDOW.bar + 5 + (at + rows / 2) * ROW.pitch,
});

function BrowserWindow({ x, y, width, height, title }: Box & { readonly title: string }) {
  const hasButtons = width > 150;
  return (
    <At x={x} y={y}>
      <rect width={width} height={height} rx={5} fill="var(--sunken)" />
      <path d={`M0 ${WINDOW.bar}V5q0-5 5-5H${width - 5}q5 0 5 5V${WINDOW.bar}z`} fill="var(--shutter)" />
      <rect width={width} height={height} rx={5} fill="none" stroke="var(--line-strong)" />
      {hasButtons && <path d="M12 12h0m10 0h0m10 0h0" stroke="var(--line-strong)" stroke-width={6} />}
      <Label x={width / 2 + (hasButtons ? 12 : 0)} y={17}>
        {title}
      </Label>
    </At>
  );
}

const ENTRY_LOOKS = {
  own: { fill: 'var(--panel)', stroke: 'var(--line-strong)' },
  new: { fill: 'var(--healthy-ground)', stroke: 'var(--healthy)', 'stroke-width': 2 },
} as const;

interface EntryProps extends Placement {
  readonly name: string;
  readonly hasShop?: boolean;
  /** Whether it has come from the other server. */
  readonly isNew?: boolean;
}

/** A server in the list, with the shop below it if it runs there. Centred on the point. */
function Entry({ name, hasShop, isNew, ...place }: EntryProps) {
  const height = ROW.pitch * (hasShop ? 2 : 1) - 3;
  return (
    <At {...place}>
      <At x={-ROW.width / 2} y={-height / 2}>
        <rect width={ROW.width} height={height} rx={4} {...ENTRY_LOOKS[isNew ? 'new' : 'own']} />
        <rect x={6} y={6} width={18} height={10} rx={2} fill="var(--metal)" />
        <circle cx={11} cy={11} r={2} fill="var(--light)" />
        <Label x={30} y={16} anchor="start" isBold>
          {name}
        </Label>
        {hasShop && (
          <>
            <Shop x={26} y={25} scale={0.22} open={1} />
            <Label x={41} y={38} anchor="start">
              {'VM\u00a0100'}
            </Label>
          </>
        )}
      </At>
    </At>
  );
}

function JoinDrawing({ input, age }: { readonly input: FrameInput; readonly age: number }) {
  const { lang, layout } = input;
  const servers = layoutOf(layout);
  const { cable, cableLabel } = servers;
  const [left, right] = [windowOf(servers.left, layout), windowOf(servers.right, layout)];
  const title = configurationTexts(lang)('join.interface');
  const plugged = eased(age, 0, STORY.plugged);
  const [first, second] = [eased(age, STORY.first, STORY.travel), eased(age, STORY.second, STORY.travel)];
  const secondHome = between(placeIn(right, 0, 1), placeIn(right, 2, 1), eased(age, STORY.first, 0.6));
  return (
    <>
      <path d={pathThrough(cable)} fill="none" stroke="var(--line-strong)" stroke-dasharray="4 5" />
      <At x={0} y={0} opacity={plugged}>
        <Cable route={cable} />
        <Label {...cableLabel}>Corosync</Label>
      </At>
      <Pair input={input} servers={servers} />
      <BrowserWindow {...left} title={title} />
      <BrowserWindow {...right} title={title} />
      <Entry {...placeIn(left, 0, 2)} name="PMX1" hasShop />
      <Entry {...secondHome} name="PMX2" />
      {first > 0 && (
        <Entry
          {...overCable(cable, placeIn(left, 0, 2), placeIn(right, 0, 2), first)}
          name="PMX1"
          hasShop
          isNew
        />
      )}
      {second > 0 && (
        <Entry {...overCable(cable, secondHome, placeIn(left, 2, 1), second)} name="PMX2" isNew />
      )}
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const text = configurationTexts(lang);
  const join = timeOf(input, 'join');
  const phases = [
    ['joined', join + STORY.done],
    ['joining', join],
  ] as const;
  const phase = phases.find(([, from]) => time >= from)?.[0] ?? 'apart';
  const plug: Handle = {
    action: 'join',
    ...cutPoint(layoutOf(layout).cable),
    icon: Plug,
    name: text('join.name'),
    label: text('join.label'),
    labelSide: layout === 'wide' ? 'below' : 'above',
  };
  return {
    picture: <JoinDrawing input={input} age={time - join} />,
    result: text(`join.${phase}.result`),
    detail: text(`join.${phase}.detail`),
    handles: phase === 'apart' ? [plug] : [],
    nextStop: nextOf(time, [join + STORY.done]),
  };
}

export const JOIN: Figure = {
  texts: textsOfFigure(configurationTexts, 'join'),
  heights: { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height },
  frame,
  stills: [momentAt(0), momentAt(STORY.done, { join: 0 })],
};
