/** The shop above a mirror of two disks, with a RAID controller or ZFS between them. A price travels up the cables. */
import type { ComponentChildren } from 'preact';
import { bitOf } from '#course/models/storage/block-checksum.ts';
import {
  At,
  along,
  Badge,
  Block,
  type BlockState,
  Customer,
  Disk,
  eased,
  type FrameInput,
  type Handle,
  Label,
  type Layout,
  type Point,
  pathThrough,
  type Route,
  Shop,
  type Tone,
} from '../authoring.ts';
import { flipAction, isFlipped, priceText, SHOWN_BITS, WRITTEN } from './price.ts';
import { mirrorTexts } from './texts.ts';

export const MIRROR_HEIGHTS = { wide: 334, narrow: 472 } as const;
/** How long a block takes from one part to the next. */
export const TRIP_S = 1.2;

const DISK = { width: 272, height: 104 } as const;
const MIDDLE = { width: 288, height: 62 } as const;
const BIT_PITCH = 44;
const PRICE_Y = 34;
const BITS_Y = 72;

export type DiskIndex = 0 | 1;

interface Places {
  /** The centre of the count of wrong prices. */
  readonly tally: Point;
  readonly shop: Point;
  /** The centre of the controller, or of ZFS. */
  readonly middle: Point;
  /** The upper left corner of each disk. */
  readonly disks: readonly [Point, Point];
  /** From each disk's price up to the middle. */
  readonly cables: readonly [Route, Route];
}

export const PLACES: Readonly<Record<Layout, Places>> = {
  wide: {
    tally: { x: 128, y: 28 },
    shop: { x: 300, y: 6 },
    middle: { x: 300, y: 140 },
    disks: [
      { x: 14, y: 210 },
      { x: 314, y: 210 },
    ],
    cables: [
      [
        { x: 150, y: 244 },
        { x: 150, y: 192 },
        { x: 240, y: 192 },
        { x: 240, y: 170 },
      ],
      [
        { x: 450, y: 244 },
        { x: 450, y: 192 },
        { x: 360, y: 192 },
        { x: 360, y: 170 },
      ],
    ],
  },
  narrow: {
    tally: { x: 160, y: 14 },
    shop: { x: 138, y: 38 },
    middle: { x: 160, y: 164 },
    disks: [
      { x: 2, y: 226 },
      { x: 2, y: 352 },
    ],
    cables: [
      [
        { x: 138, y: 260 },
        { x: 138, y: 194 },
      ],
      [
        { x: 138, y: 386 },
        { x: 290, y: 386 },
        { x: 290, y: 194 },
      ],
    ],
  },
};

function shopCable(layout: Layout): Route {
  const { shop, middle } = PLACES[layout];
  return [
    { x: shop.x, y: middle.y - MIDDLE.height / 2 },
    { x: shop.x, y: shop.y + 56 },
  ];
}

interface TripProps {
  readonly input: FrameInput;
  /** The cable of a disk, or the one to the shop. */
  readonly cable: DiskIndex | 'shop';
  readonly start: number;
  readonly isDownwards?: boolean;
  readonly state?: BlockState;
  readonly children: string;
}

/** A block while it travels along a cable. */
export function Trip({ input: { time, layout }, cable, start, isDownwards, state, children }: TripProps) {
  const share = eased(time, start, TRIP_S);
  if (share <= 0 || share >= 1) return null;
  const route = cable === 'shop' ? shopCable(layout) : PLACES[layout].cables[cable];
  return (
    <Block {...along(route, isDownwards ? 1 - share : share)} width={56} state={state}>
      {children}
    </Block>
  );
}

export const stateOf = (content: string): BlockState => (content === WRITTEN ? 'stored' : 'damaged');

const bitX = (at: number): number => DISK.width / 2 + (at - (SHOWN_BITS.length - 1) / 2) * BIT_PITCH;

/** Makes each bit of disk 1 a button. */
export function bitHandles({ lang, layout }: FrameInput): Handle[] {
  const [disk] = PLACES[layout].disks;
  return SHOWN_BITS.map((bit, at) => ({
    action: flipAction(bit),
    x: disk.x + bitX(at),
    y: disk.y + BITS_Y,
    icon: String(bitOf(WRITTEN, bit)),
    name: mirrorTexts(lang)('flip', { number: at + 1, value: bitOf(WRITTEN, bit) }),
  }));
}

export interface Status {
  readonly tone: Tone;
  readonly text: string;
}

export interface MirrorDisk {
  /** The price on the disk. Without it, the disk has failed. */
  readonly content: string | undefined;
  readonly status?: Status | undefined;
  /** Draws the label that the handles on its bits share. */
  readonly canFlip?: boolean;
}

function PriceDisk(props: MirrorDisk & { input: FrameInput; index: DiskIndex }) {
  const { input, index, content, status, canFlip } = props;
  const { lang, layout } = input;
  return (
    <Disk {...PLACES[layout].disks[index]} {...DISK} state={content === undefined ? 'broken' : 'present'}>
      <Label x={14} y={PRICE_Y + 5} anchor="start" colour="muted">
        {mirrorTexts(lang)('disk', { number: index + 1 })}
      </Label>
      <Block
        x={DISK.width / 2}
        y={PRICE_Y}
        width={64}
        height={28}
        size={17}
        state={content ? stateOf(content) : 'lost'}
      >
        {priceText(content ?? WRITTEN, lang)}
      </Block>
      {content &&
        SHOWN_BITS.map((bit, at) => (
          <Block
            key={bit}
            x={bitX(at)}
            y={BITS_Y}
            width={24}
            state={isFlipped(content, bit) ? 'damaged' : 'stored'}
          >
            {String(bitOf(content, bit))}
          </Block>
        ))}
      {canFlip && (
        <text x={DISK.width - 12} y={PRICE_Y + 5} text-anchor="end" fill="var(--accent)" font-weight={600}>
          {mirrorTexts(lang)('flip.label')}
        </text>
      )}
      {status && (
        <Badge x={DISK.width / 2} y={DISK.height + 4} tone={status.tone}>
          {status.text}
        </Badge>
      )}
    </Disk>
  );
}

interface LayerProps extends Point {
  readonly name: string;
  readonly width?: number;
  readonly children?: ComponentChildren;
}

/** A controller or a layer of software, centred on the point. Its children are drawn from the centre of its body. */
export function Layer({ name, width = MIDDLE.width, children, ...place }: LayerProps) {
  const [left, top] = [-width / 2, -MIDDLE.height / 2];
  const box = { x: left, y: top, width, height: MIDDLE.height };
  return (
    <At {...place}>
      <rect {...box} rx={8} fill="var(--panel)" stroke="var(--metal)" stroke-width={1.5} />
      <path d={`M${left} ${top + 24}v-16q0-8 8-8h${width - 16}q8 0 8 8v16z`} fill="var(--metal)" />
      <Label x={0} y={top + 17} colour="on-metal" isBold>
        {name}
      </Label>
      <At x={0} y={12}>
        {children}
      </At>
    </At>
  );
}

interface Props {
  readonly input: FrameInput;
  readonly name: string;
  readonly disks: readonly [MirrorDisk, MirrorDisk];
  /** The price that has reached the shop. */
  readonly paid?: string | undefined;
  /** Every price that a customer has paid so far. */
  readonly sales: readonly string[];
  /** What the controller or ZFS has found, drawn from the centre of its body. */
  readonly children?: ComponentChildren;
}

export function MirrorDrawing({ input, name, disks, paid, sales, children }: Props) {
  const { lang, layout } = input;
  const { tally, shop, middle, cables } = PLACES[layout];
  const count = sales.filter((price) => price !== WRITTEN).length;
  return (
    <>
      <path
        d={[...cables, shopCable(layout)].map(pathThrough).join('')}
        fill="none"
        stroke="var(--cable)"
        stroke-width={2.5}
      />
      <Badge {...tally} tone={count > 0 ? 'failed' : 'healthy'}>
        {mirrorTexts(lang)('wrongSales', { count })}
      </Badge>
      <Shop {...shop} open={1} />
      <Customer x={shop.x + 64} y={shop.y + 55} />
      {paid && (
        <Badge x={shop.x + 112} y={shop.y + 22} tone={paid === WRITTEN ? 'healthy' : 'failed'}>
          {mirrorTexts(lang)('pays', { price: priceText(paid, lang) })}
        </Badge>
      )}
      <Layer {...middle} name={name}>
        {children}
      </Layer>
      <PriceDisk input={input} index={0} {...disks[0]} />
      <PriceDisk input={input} index={1} {...disks[1]} />
    </>
  );
}
