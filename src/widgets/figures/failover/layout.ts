/** Where the parts of the failover's scene stand. */
import { BELOW_SHOP, type Layout, twoServers, WIDTHS } from '../authoring.ts';
import { type Axis, BAR_HEIGHT } from './time-axis.tsx';

export const TOP = 70;

const SIZES = {
  wide: { server: 188, fork: 48, aboveLanes: 26 },
  narrow: { server: 214, fork: 21, aboveLanes: 48 },
} as const;

export function layoutOf(layout: Layout) {
  const isWide = layout === 'wide';
  const size = SIZES[layout];
  const { left, right, middle } = twoServers(layout, TOP, size.server);
  const bottom = TOP + size.server;
  const edge = left.x + left.width;
  const ringY = TOP + BELOW_SHOP[layout] + 23;
  const ringInset = isWide ? 36 : left.width / 2;
  // One pair of scissors cuts both of PMX1's cables. With only the direct one cut, the QDevice would vote for PMX1.
  const cableYs = [ringY - 56, ringY] as const;
  const forkX = right.x - size.fork;
  const laneY = bottom + size.aboveLanes;
  const lanes = [laneY, laneY + BAR_HEIGHT + 4] as const;
  const trackY = lanes[1] + BAR_HEIGHT + 17;
  const axis: Axis = { left: 16, right: WIDTHS[layout] - 16, fromS: -1, toS: 180 };
  return {
    left,
    right,
    edge,
    forkX,
    cableYs,
    scissors: isWide ? { x: (edge + forkX) / 2, y: bottom - 10 } : { x: middle - 3, y: bottom - 10 },
    qdevice: { x: forkX, y: TOP + 46 },
    watchdog: { x: edge - ringInset, y: ringY },
    lock: { x: right.x + ringInset, y: ringY },
    stopwatch: { x: middle, y: isWide ? 16 : bottom + 28 },
    middle,
    axis,
    lanes,
    trackY,
    height: trackY + 34,
  };
}
