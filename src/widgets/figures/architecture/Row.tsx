import {
  type Box,
  Cable,
  Disk,
  EmptyLot,
  GUEST_SIZE,
  Label,
  LanPath,
  linear,
  Order,
  type OrderState,
  type Point,
  QDevice,
  Server,
  type ServerState,
  Shop,
  type Tone,
} from '../authoring.ts';

/** A server's size, and its parts relative to its upper left corner. */
export interface Shape {
  readonly width: number;
  readonly height: number;
  readonly shop: Point & { readonly scale: number };
  readonly disk: Box;
}

/** Three of these fit side by side on a phone. */
export const COMPACT: Shape = {
  width: 92,
  height: 118,
  shop: { x: 46, y: 36, scale: 0.45 },
  disk: { x: 5, y: 70, width: 82, height: 44 },
};

/** It has three places for servers, counted from 0. */
export interface Row {
  readonly shape: Shape;
  readonly left: number;
  readonly right: number;
  readonly top: number;
}

export function serverOf({ shape: { width, height }, left, right, top }: Row, place: number): Box {
  return { x: left + (place * (right - left - width)) / 2, y: top, width, height };
}

/** The centre of the shop's front. */
export function shopOf(row: Row, place: number): Point {
  const { x, y, scale } = row.shape.shop;
  return { x: serverOf(row, place).x + x, y: row.top + y + 0.6 * GUEST_SIZE.height * scale };
}

/** The centre of the order with this number on a server's disk. */
export function orderOf(row: Row, place: number, number: number): Point {
  const { x, y, width, height } = row.shape.disk;
  return { x: serverOf(row, place).x + x + width / 2 + (number - 2) * 25, y: row.top + y + height / 2 + 5 };
}

export interface ShopLook {
  readonly open: number;
  readonly tone?: Tone | undefined;
  readonly opacity?: number;
}

/** The shop that HA starts on another node, so many seconds after the failure. */
export function restartedShop(seconds: number, startedS: number, openS: number): ShopLook {
  const open = linear(seconds, startedS, openS - startedS);
  return { open, tone: open < 1 ? 'degraded' : undefined, opacity: Math.min(1, open * 5) };
}

interface NodeProps {
  readonly row: Row;
  readonly place: number;
  readonly name: string;
  readonly state?: ServerState | undefined;
  readonly shop?: ShopLook | undefined;
  /** The orders on the disk, from number 1. */
  readonly orders: readonly (OrderState | undefined)[];
}

export function RowNode({ row, place, name, state, shop, orders }: NodeProps) {
  const { shape } = row;
  const isOff = state === 'off';
  return (
    <>
      <Server {...serverOf(row, place)} name={name} state={state}>
        {shop && <EmptyLot {...shape.shop} opacity={1 - (shop.opacity ?? 1)} />}
        {shop && <Shop {...shape.shop} {...shop} />}
        <Disk {...shape.disk} opacity={isOff ? 0.5 : 1} />
      </Server>
      {orders.map(
        (order, at) =>
          order && (
            <Order
              key={at}
              {...orderOf(row, place, at + 1)}
              number={at + 1}
              state={order}
              opacity={isOff ? 0.35 : 1}
            />
          ),
      )}
    </>
  );
}

/** A straight cable between the outer servers' disks. Draw it first, so that it passes behind a third server. */
export function DiskCable({ row, plugs }: { readonly row: Row; readonly plugs: 'both' | 'none' }) {
  const { width, disk } = row.shape;
  const y = row.top + disk.y + disk.height / 2;
  const start = { x: row.left + width, y };
  return <Cable route={[start, { x: row.right - width, y }]} plugs={plugs} />;
}

/** What joins a dual node, whose servers take the outer places: the QDevice, and the labelled replication link. */
export function DualNodeLinks({ row, label }: { readonly row: Row; readonly label: string }) {
  const { width, disk } = row.shape;
  const qdevice = { x: (row.left + row.right) / 2, y: row.top + 14 };
  return (
    <>
      {[row.left + width, row.right - width].map((x) => (
        <LanPath key={x} route={[{ x, y: qdevice.y }, qdevice]} />
      ))}
      <QDevice {...qdevice} scale={0.7} />
      <Label x={qdevice.x} y={qdevice.y + 27} colour="muted">
        QDevice
      </Label>
      <DiskCable row={row} plugs="both" />
      <Label x={qdevice.x} y={row.top + disk.y + disk.height / 2 + 21} colour="muted">
        {label}
      </Label>
    </>
  );
}
