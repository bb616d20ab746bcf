/** Where the parts of the figure on the backup stand. PMX2's cable is long, so that a queue fits on it. */
import type { Box, Layout, Point, Route } from '../authoring.ts';

export const SWITCH = { x: 200, y: 100, width: 110 } as const;
export const QDEVICE = { x: 96, y: 48 } as const;
export const STOPWATCH = { x: 54, y: 104 } as const;
export const BACKUP_SERVER = { x: 208, y: 26, width: 56, height: 38 } as const;

const SWITCH_TOP = SWITCH.y - 11;
const BACKUP_X = BACKUP_SERVER.x + BACKUP_SERVER.width / 2;
const FIRST_PORT_X = 118;

interface Places {
  readonly first: Box;
  readonly second: Box;
  /** From PMX2 to the last corner before the switch. */
  readonly uplink: Route;
  /** Corosync's own cables, from PMX2 to PMX1. */
  readonly links: readonly Route[];
  /** The middle of the room between the nodes. */
  readonly gap: Point;
  readonly blocksLabel: Point;
  readonly heartsLabel: Point;
  readonly customers: Point;
  readonly customersLabel: Point;
  readonly height: number;
}

const WIDE: Places = {
  first: { x: 4, y: 176, width: 212, height: 134 },
  second: { x: 384, y: 176, width: 212, height: 134 },
  uplink: [
    { x: 572, y: 176 },
    { x: 572, y: SWITCH.y },
  ],
  links: [216, 286].map((y) => [
    { x: 384, y },
    { x: 216, y },
  ]),
  gap: { x: 300, y: 248 },
  blocksLabel: { x: 370, y: 79 },
  heartsLabel: { x: 540, y: 62 },
  customers: { x: 430, y: 154 },
  customersLabel: { x: 338, y: 148 },
  height: 326,
};

const NARROW: Places = {
  first: { x: 4, y: 138, width: 200, height: 86 },
  second: { x: 4, y: 304, width: 200, height: 132 },
  uplink: [
    { x: 204, y: 322 },
    { x: 302, y: 322 },
    { x: 302, y: SWITCH.y },
  ],
  links: [24, 184].map((x) => [
    { x, y: 304 },
    { x, y: 224 },
  ]),
  gap: { x: 104, y: 269 },
  blocksLabel: { x: 258, y: 186 },
  heartsLabel: { x: 245, y: 279 },
  customers: { x: 262, y: 374 },
  customersLabel: { x: 263, y: 410 },
  height: 450,
};

function withRoutes(places: Places) {
  const { first, uplink } = places;
  const toFirst = [
    { x: FIRST_PORT_X, y: SWITCH.y },
    { x: FIRST_PORT_X, y: first.y },
  ] as const;
  const toBackup = [
    { x: BACKUP_X, y: SWITCH.y },
    { x: BACKUP_X, y: BACKUP_SERVER.y + BACKUP_SERVER.height - 10 },
  ] as const;
  const cables: readonly Route[] = [
    [...uplink, SWITCH],
    [toFirst[1], toFirst[0], SWITCH],
    [{ x: 164, y: SWITCH_TOP }, { x: 164, y: QDEVICE.y }, QDEVICE],
    [{ x: BACKUP_X, y: SWITCH_TOP }, toBackup[1]],
  ];
  const heartbeats: Route = [...uplink, ...toFirst];
  const backup: Route = [...uplink, ...toBackup];
  return { ...places, cables, routes: { heartbeats, backup } };
}

export const LAYOUTS = { wide: withRoutes(WIDE), narrow: withRoutes(NARROW) } satisfies Record<
  Layout,
  Places
>;
