/** One purchase in slow motion: the order travels to the disks, and the receipt back to the customer. */

import { COMPACT, orderOf, type Row, type Shape, serverOf, shopOf } from '../architecture/Row.tsx';
import {
  At,
  along,
  between,
  Cable,
  Customer,
  eased,
  Label,
  type Layout,
  linear,
  Order,
  type Placement,
  type Point,
  type Route,
  type Tone,
  WIDTHS,
} from '../authoring.ts';

const LARGE: Shape = {
  width: 124,
  height: 144,
  shop: { x: 62, y: 38, scale: 0.68 },
  disk: { x: 12, y: 90, width: 100, height: 48 },
};

export function rowAt(layout: Layout, top: number): Row {
  const right = WIDTHS[layout] - 4;
  return layout === 'wide'
    ? { shape: LARGE, left: 168, right, top }
    : { shape: COMPACT, left: 4, right, top };
}

/** Seconds of playback after the customer has ordered. */
export const STEPS = { atShop: 1, onDisk: 1.6, copied: 4.6, reported: 5.8 } as const;
const RECEIPT_S = 1.2;
const NETWORK_DEPTH = 20;

/** When the customer holds the receipt. The shop sends it only once every other disk has reported its copy. */
export const confirmationTime = (copies: readonly number[]): number =>
  (copies.length > 0 ? STEPS.reported : STEPS.onDisk) + RECEIPT_S;

export const networkY = (row: Row): number => row.top + row.shape.height + NETWORK_DEPTH;

/** From the lower edge of PMX1 to that of another server. */
function networkTo(row: Row, place: number): Route {
  const [from, to] = [orderOf(row, 0, 2).x, orderOf(row, place, 2).x];
  const [edge, y] = [row.top + row.shape.height, networkY(row)];
  return [
    { x: from, y: edge },
    { x: from, y },
    { x: to, y },
    { x: to, y: edge },
  ];
}

export function StorageNetwork({ row }: { readonly row: Row }) {
  return (
    <>
      <Cable route={networkTo(row, 1)} />
      <Cable route={networkTo(row, 2)} />
    </>
  );
}

function Tick(place: Placement) {
  return (
    <At {...place}>
      <circle r={9} fill="var(--healthy)" stroke="var(--sunken)" stroke-width={1.5} />
      <path d="M-4 .5l2.7 2.7l5.3-6" fill="none" stroke="var(--sunken)" stroke-width={2.2} />
    </At>
  );
}

/** The customer's copy of an order, with a tick. */
function Receipt({ number, ...place }: Placement & { readonly number: number }) {
  return (
    <At {...place}>
      <Order x={0} y={0} number={number} state="receipt" />
      <Tick x={12} y={-13} scale={0.85} />
    </At>
  );
}

interface Props {
  readonly layout: Layout;
  readonly row: Row;
  readonly number: number;
  /** The seconds of playback since the customer ordered. Until then, the customer holds the order. */
  readonly age: number;
  /** The places of the other servers that get a copy before the shop confirms. */
  readonly copies: readonly number[];
  readonly status: string;
  readonly tone?: Tone | undefined;
}

function Copy({ row, number, age, place }: Props & { readonly place: number }) {
  const [plug, ...rest] = networkTo(row, place);
  const route: Route = [orderOf(row, 0, number), plug, ...rest, orderOf(row, place, number)];
  const out = eased(age, STEPS.onDisk, STEPS.copied - STEPS.onDisk);
  const back = linear(age, STEPS.copied, STEPS.reported - STEPS.copied);
  if (out > 0 && out < 1) return <Order {...along(route, out)} number={number} />;
  return <Tick {...along(route, 1 - back)} scale={Math.min(1, back * 8, (1 - back) * 8)} />;
}

/** Draws what travels. An order that has arrived on a disk belongs to its server. */
export function Purchase(props: Props) {
  const { layout, row, number, age, copies, status, tone } = props;
  const isWide = layout === 'wide';
  const shop = shopOf(row, 0);
  const customer: Point = isWide ? { x: 26, y: shop.y } : { x: serverOf(row, 0).x + 16, y: row.top - 20 };
  const hand = { x: customer.x + (isWide ? 36 : 30), y: customer.y };
  // Orders pass beside the shop, so that one which gets stuck there does not hide it.
  const counter = { ...shop, x: shop.x - (isWide ? 43 : 31) };
  const inShop = between(hand, counter, eased(age, 0, STEPS.atShop));
  const stored = eased(age, STEPS.atShop, STEPS.onDisk - STEPS.atShop);
  const returned = eased(age, confirmationTime(copies) - RECEIPT_S, RECEIPT_S);
  const label = isWide ? { x: 4, y: customer.y + 42 } : { x: hand.x + 28, y: customer.y + 5 };
  return (
    <>
      <Customer
        {...customer}
        scale={isWide ? 1.4 : 1.1}
        state={tone === 'failed' ? 'turnedAway' : 'shopping'}
      />
      <Label {...label} anchor="start" colour={tone ?? 'muted'} isBold={tone !== undefined}>
        {isWide ? status : status.replace('\n', ' ')}
      </Label>
      {stored < 1 && <Order {...between(inShop, orderOf(row, 0, number), stored)} number={number} />}
      {age < STEPS.reported && copies.map((place) => <Copy key={place} {...props} place={place} />)}
      <Receipt {...between(counter, hand, returned)} number={number} opacity={returned * 10} />
    </>
  );
}
