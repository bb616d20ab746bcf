/** Where the parts stand. On a phone, PMX2 is below PMX1, so that each disk still holds a whole interval's orders. */
import type { Box, Point, Route } from '../../ui/drawings/cast/geometry.ts';
import { type Layout, WIDTHS } from '../../ui/live-figure/figure.ts';
import { diskOf, heightWithDisk, shopFrontOf, twoServers } from '../two-servers.tsx';

const TOP = 50;
const CUSTOMERS_Y = 26;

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
  readonly cable: Route;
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
    cable: cableAt(TOP + 175),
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
    cable: cableAt(268),
    qdevice: { route: cableAt(30), label: { x: 82, y: gapY + 5 } },
    ring: { x: 146, y: gapY },
    ringLabel: { x: 167, y: gapY - 4, anchor: 'start' },
    stopwatch: { x: 268, y: CUSTOMERS_Y + 2 },
    timelineY: TOP + 2 * height + gap + 24,
  };
}

export const PLACES: Readonly<Record<Layout, Places>> = { wide: sideBySide(), narrow: stacked() };
