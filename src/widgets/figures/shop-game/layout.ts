/** Where the game's parts and their handles stand, in the units of a wide or a narrow picture. */
import { type NodeName, type Part, type PartId, partOf } from '#course/models/shop-game/game.ts';
import { type Box, type Handle, type Layout, type Point, type Route, WIDTHS } from '../authoring.ts';

const SERVER = {
  wide: { y: 116, width: 204, height: 186 },
  narrow: { y: 142, width: 110, height: 256 },
} as const;
const MARGIN = { side: 1, bottom: 16 };
/** From the server's top left corner. `orders` is the middle of their row, and `mark` is the HA mark. */
export const INSIDE = {
  wide: { shop: { x: 50, y: 42 }, orders: { x: 150, y: 96 }, mark: { x: 102, y: 56 } },
  narrow: { shop: { x: 55, y: 60 }, orders: { x: 55, y: 151 }, mark: { x: 89, y: 112 } },
} as const;
const DISK = { wide: { top: 122, height: 50 }, narrow: { top: 170, height: 72 } };
/** Between the two disks, and between a disk and the server's edge. */
const DISK_GAP = 4;
/** The cables between the servers, from the servers' top. */
const CABLE_TOP = {
  wide: { links: { 1: 34, 2: 100 }, replication: 166 },
  narrow: { links: { 1: 52, 2: 138 }, replication: 224 },
};
/** The line to which the nodes, the customers and the QDevice are connected. */
export const LAN_Y = { wide: 52, narrow: 70 } as const;
/** A server's first LAN cable is to the left of its middle, and the second to the right. */
const LAN_SIDE = { 1: -1, 2: 1 };
const LAN_CABLE_FROM_MIDDLE = { wide: 20, narrow: 9 };
export const QDEVICE = { wide: { x: 476, y: 23 }, narrow: { x: 240, y: 44 } } as const;
/** How far to the left of the QDevice's middle its cable starts, and turns down to the LAN. */
const QDEVICE_CABLE = { start: 21, bend: 112 };
export const CUSTOMERS = { wide: { x: 250, y: 32 }, narrow: { x: 55, y: 50 } } as const;

type HandlePlace = Pick<Handle, 'x' | 'y' | 'labelSide'>;

/** From the point that `anchorOf` returns. For a LAN cable, `x` counts away from the server's middle. */
const HANDLE_OFFSETS: Readonly<Record<Part['kind'], Readonly<Record<Layout, HandlePlace>>>> = {
  node: { wide: { x: 72, y: 16, labelSide: 'below' }, narrow: { x: 32, y: 16, labelSide: 'below' } },
  disk: { wide: { x: -24, y: 27, labelSide: 'right' }, narrow: { x: 0, y: 26 } },
  lan: { wide: { x: 30, y: 23 }, narrow: { x: 25, y: 26 } },
  link: { wide: { x: -49, y: -8, labelSide: 'above' }, narrow: { x: 0, y: -20, labelSide: 'above' } },
  replication: { wide: { x: -49, y: -8, labelSide: 'above' }, narrow: { x: 0, y: -20, labelSide: 'above' } },
  qdevice: { wide: { x: 44, y: 0, labelSide: 'right' }, narrow: { x: 48, y: 0, labelSide: 'above' } },
  qdeviceCable: { wide: { x: -4, y: 0, labelSide: 'left' }, narrow: { x: -4, y: 0, labelSide: 'above' } },
};

export const HEIGHTS = {
  wide: SERVER.wide.y + SERVER.wide.height + MARGIN.bottom,
  narrow: SERVER.narrow.y + SERVER.narrow.height + MARGIN.bottom,
} as const;

export function serverOf(layout: Layout, node: NodeName): Box {
  const x = node === 'PMX1' ? MARGIN.side : WIDTHS[layout] - SERVER[layout].width - MARGIN.side;
  return { x, ...SERVER[layout] };
}

export function diskOf(layout: Layout, id: PartId): Box {
  const { node = 'PMX1', number = 1 } = partOf(id);
  const server = serverOf(layout, node);
  const width = (server.width - 3 * DISK_GAP) / 2;
  const x = server.x + DISK_GAP + (number - 1) * (width + DISK_GAP);
  return { x, y: server.y + DISK[layout].top, width, height: DISK[layout].height };
}

/** A LAN cable runs from the LAN to its node, the QDevice's cable to the LAN, and the others from left to right. */
export function routeOf(layout: Layout, id: PartId): Route {
  const { kind, node = 'PMX1', number = 1 } = partOf(id);
  const server = serverOf(layout, node);
  if (kind === 'lan') {
    const x = server.x + server.width / 2 + LAN_SIDE[number] * LAN_CABLE_FROM_MIDDLE[layout];
    return [
      { x, y: LAN_Y[layout] },
      { x, y: server.y },
    ];
  }
  if (kind === 'qdeviceCable') {
    const { x, y } = QDEVICE[layout];
    return [
      { x: x - QDEVICE_CABLE.start, y },
      { x: x - QDEVICE_CABLE.bend, y },
      { x: x - QDEVICE_CABLE.bend, y: LAN_Y[layout] },
    ];
  }
  const { links, replication } = CABLE_TOP[layout];
  const y = server.y + (kind === 'replication' ? replication : links[number]);
  return [
    { x: server.x + server.width, y },
    { x: serverOf(layout, 'PMX2').x, y },
  ];
}

/** The point of a part from which its handle is placed. For a server or a disk, that is the middle of its top edge. */
function anchorOf(layout: Layout, id: PartId): Point {
  const { kind, node = 'PMX1' } = partOf(id);
  if (kind === 'qdevice') return QDEVICE[layout];
  if (kind === 'node' || kind === 'disk') {
    const { x, y, width } = kind === 'node' ? serverOf(layout, node) : diskOf(layout, id);
    return { x: x + width / 2, y };
  }
  const [start, bendOrEnd] = routeOf(layout, id);
  if (kind === 'qdeviceCable') return bendOrEnd;
  return kind === 'lan' ? start : { x: (start.x + bendOrEnd.x) / 2, y: start.y };
}

export function handlePlaceOf(layout: Layout, id: PartId): HandlePlace {
  const { kind, number = 1 } = partOf(id);
  const anchor = anchorOf(layout, id);
  const offset = HANDLE_OFFSETS[kind][layout];
  const direction = kind === 'lan' ? LAN_SIDE[number] : 1;
  return { ...offset, x: anchor.x + direction * offset.x, y: anchor.y + offset.y };
}
