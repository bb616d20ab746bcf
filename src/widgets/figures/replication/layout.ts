/** Where the parts stand. On a phone, PMX2 is below PMX1, so that each disk still holds a whole interval's orders. */
import {
  type Box,
  diskOf,
  heightWithDisk,
  type Layout,
  type Point,
  type Route,
  shopFrontOf,
  twoServers,
  WIDTHS,
} from '../authoring.ts';

const TOP = 50;
const CUSTOMERS_Y = 26;
/** How many orders a disk has room for. */
export const SLOTS = 7;

interface NodePlace {
  readonly server: Box;
  /** The part of the server in which the shop stands. */
  readonly lot: Box;
  readonly disk: Box;
  readonly customers: Point;
}

interface Places {
  readonly source: NodePlace;
  readonly target: NodePlace;
  /** Where the old disk of PMX1 is set aside. */
  readonly shelf: Box & { readonly slots: number };
  readonly plug: Point & { readonly labelSide: 'right' | 'above' };
  readonly cable: Route;
  readonly cableLabel: Point & { readonly anchor?: 'end' };
  readonly qdevice: { readonly route: Route; readonly label: Point };
  readonly ring: Point;
  readonly ringLabel: Point & { readonly anchor: 'start' };
  readonly stopwatch: Point;
  readonly timelineY: number;
}

function sideBySide(): Places {
  const { left, right, middle, cableAt } = twoServers('wide', TOP, heightWithDisk('wide'));
  const placeOf = (server: Box): NodePlace => ({
    server,
    lot: server,
    disk: diskOf(server, 'wide'),
    customers: { x: shopFrontOf(server, 'wide').x, y: CUSTOMERS_Y },
  });
  return {
    source: placeOf(left),
    target: placeOf(right),
    shelf: { ...diskOf(left, 'wide'), y: TOP + 44, slots: 5 },
    plug: { x: left.x + left.width - 18, y: TOP + 16, labelSide: 'right' },
    cable: cableAt(TOP + 175),
    cableLabel: { x: middle, y: TOP + 132 },
    qdevice: { route: cableAt(TOP + 56), label: { x: middle, y: TOP + 92 } },
    ring: { x: middle - 36, y: TOP + 128 },
    ringLabel: { x: middle - 14, y: TOP + 124, anchor: 'start' },
    stopwatch: { x: middle, y: TOP + 128 },
    timelineY: TOP + left.height + 26,
  };
}

function stacked(): Places {
  const [height, gap] = [136, 56];
  const gapY = TOP + height + gap / 2;
  const placeOf = (y: number, customers: Point): NodePlace => ({
    server: { x: 4, y, width: WIDTHS.narrow - 8, height },
    lot: { x: 4, y, width: 116, height },
    disk: { x: 120, y: y + 46, width: 190, height: 72 },
    customers,
  });
  const cableAt = (x: number): Route => [
    { x, y: TOP + height },
    { x, y: TOP + height + gap },
  ];
  return {
    source: placeOf(TOP, { x: 62, y: CUSTOMERS_Y }),
    target: placeOf(TOP + height + gap, { x: 160, y: gapY + 6 }),
    shelf: { x: 9, y: TOP + 46, width: 107, height: 72, slots: 4 },
    plug: { x: 280, y: TOP + 16, labelSide: 'above' },
    cable: cableAt(297),
    cableLabel: { x: 276, y: gapY - 4, anchor: 'end' },
    qdevice: { route: cableAt(22), label: { x: 72, y: gapY + 5 } },
    ring: { x: 120, y: gapY },
    ringLabel: { x: 139, y: gapY - 4, anchor: 'start' },
    stopwatch: { x: 268, y: CUSTOMERS_Y + 8 },
    timelineY: TOP + 2 * height + gap + 24,
  };
}

export const PLACES: Readonly<Record<Layout, Places>> = { wide: sideBySide(), narrow: stacked() };
