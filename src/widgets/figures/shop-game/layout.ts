/** Where the game's parts and their handles stand. */
import { type NodeName, type PartId, partOf } from '../../../course/models/shop-game/game.ts';
import { type Box, type Handle, type Layout, type Point, type Route, WIDTHS } from '../authoring.ts';

const SIZES = {
  wide: { top: 116, width: 204, height: 186, cables: [34, 100, 166], disks: 122, shop: { x: 50, y: 42 } },
  narrow: { top: 142, width: 110, height: 256, cables: [52, 138, 224], disks: 170, shop: { x: 55, y: 60 } },
} as const;

export const HEIGHTS = {
  wide: SIZES.wide.top + SIZES.wide.height + 16,
  narrow: SIZES.narrow.top + SIZES.narrow.height + 16,
} as const;

/** The line to which the nodes, the customers and the QDevice are connected. */
export const lanY = (layout: Layout): number => (layout === 'wide' ? 52 : 70);

export function serverOf(layout: Layout, node: NodeName): Box {
  const { top, width, height } = SIZES[layout];
  return { x: node === 'PMX1' ? 1 : WIDTHS[layout] - width - 1, y: top, width, height };
}

/** Relative to the server. `orders` is the middle of their row. */
export const insideOf = (layout: Layout): Readonly<Record<'shop' | 'orders' | 'mark', Point>> => ({
  shop: SIZES[layout].shop,
  orders: layout === 'wide' ? { x: 150, y: 96 } : { x: 55, y: 151 },
  mark: layout === 'wide' ? { x: 102, y: 56 } : { x: 89, y: 112 },
});

export const qdeviceAt = (layout: Layout): Point =>
  layout === 'wide' ? { x: 476, y: 23 } : { x: 240, y: 44 };

export const customersAt = (layout: Layout): Point => ({
  x: layout === 'wide' ? 250 : 55,
  y: lanY(layout) - 20,
});

export function diskOf(layout: Layout, id: PartId): Box {
  const { node = 'PMX1', number = 1 } = partOf(id);
  const server = serverOf(layout, node);
  const width = server.width / 2 - 6;
  const x = server.x + 4 + (number - 1) * (width + 4);
  return { x, y: server.y + SIZES[layout].disks, width, height: layout === 'wide' ? 50 : 72 };
}

/** A LAN cable runs from the LAN to its node, and the others from left to right. */
export function routeOf(layout: Layout, id: PartId): Route {
  const { kind, node = 'PMX1', number = 1 } = partOf(id);
  const server = serverOf(layout, node);
  if (kind === 'lan') {
    const x = server.x + server.width / 2 + (number * 2 - 3) * (layout === 'wide' ? 20 : 9);
    return [
      { x, y: lanY(layout) },
      { x, y: server.y },
    ];
  }
  if (kind === 'qdeviceCable') {
    const { x, y } = qdeviceAt(layout);
    return [
      { x: x - 21, y },
      { x: x - 112, y },
      { x: x - 112, y: lanY(layout) },
    ];
  }
  const y = server.y + SIZES[layout].cables[kind === 'replication' ? 2 : number === 1 ? 0 : 1];
  return [
    { x: server.x + server.width, y },
    { x: serverOf(layout, 'PMX2').x, y },
  ];
}

export function handlePlaceOf(layout: Layout, id: PartId): Pick<Handle, 'x' | 'y' | 'labelSide'> {
  const { kind, node = 'PMX1', number = 1 } = partOf(id);
  const isWide = layout === 'wide';
  const server = serverOf(layout, node);
  const [from, to] = routeOf(layout, id);
  switch (kind) {
    case 'node':
      return { x: server.x + server.width - (isWide ? 30 : 23), y: server.y + 16, labelSide: 'below' };
    case 'disk': {
      const { x, y, width } = diskOf(layout, id);
      return isWide ? { x: x + 24, y: y + 27, labelSide: 'right' } : { x: x + width / 2, y: y + 26 };
    }
    case 'lan': {
      const x = from.x + (number * 2 - 3) * (isWide ? 30 : 25);
      return { x, y: from.y + (isWide ? 23 : 26) };
    }
    case 'qdevice': {
      const { x, y } = qdeviceAt(layout);
      return isWide ? { x: x + 44, y, labelSide: 'right' } : { x: x + 48, y, labelSide: 'above' };
    }
    case 'qdeviceCable':
      return { x: to.x - 4, y: to.y, labelSide: isWide ? 'left' : 'above' };
    default:
      return isWide
        ? { x: from.x + 46, y: from.y - 8, labelSide: 'above' }
        : { x: (from.x + to.x) / 2, y: from.y - 20, labelSide: 'above' };
  }
}
