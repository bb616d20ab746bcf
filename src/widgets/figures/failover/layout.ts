/**
 * The positions in the failover's drawing. PMX1 and PMX2 stand side by side, joined by the LAN and by a direct cable.
 * The QDevice branches off the LAN near PMX2. Below the servers are two rows of time bars and the time slider.
 */
import { BELOW_SHOP, type Layout, twoServers, WIDTHS } from '../authoring.ts';
import { type Axis, BAR_HEIGHT } from './time-axis.tsx';

/** The servers' upper edge. The customers stand above it. */
export const TOP = 70;

const SIZES = {
  wide: { serverHeight: 188, branchToPmx2: 48, serversToBars: 26 },
  narrow: { serverHeight: 214, branchToPmx2: 21, serversToBars: 48 },
} as const;
const QDEVICE_Y = TOP + 46;
const SHOP_TO_RING = 23;
const CABLE_GAP = 56;
const BAR_GAP = 4;
const BARS_TO_TRACK = 17;
const BELOW_TRACK = 34;
const AXIS_MARGIN = 16;

/** The two rows of bars and the slider's track, which share one time axis. */
function timelineAt(top: number, layout: Layout) {
  const barYs = [top, top + BAR_HEIGHT + BAR_GAP] as const;
  const trackY = barYs[1] + BAR_HEIGHT + BARS_TO_TRACK;
  const axis: Axis = { left: AXIS_MARGIN, right: WIDTHS[layout] - AXIS_MARGIN, fromS: -1, toS: 180 };
  return { axis, barYs, trackY, height: trackY + BELOW_TRACK };
}

export function layoutOf(layout: Layout) {
  const isWide = layout === 'wide';
  const { serverHeight, branchToPmx2, serversToBars } = SIZES[layout];
  const { left, right, middle } = twoServers(layout, TOP, serverHeight);
  const bottom = TOP + serverHeight;
  const pmx1RightX = left.x + left.width;
  const branchX = right.x - branchToPmx2;
  // The countdowns of the watchdog and the lock are rings, at the two ends of the direct cable.
  const ringY = TOP + BELOW_SHOP[layout] + SHOP_TO_RING;
  const ringInset = isWide ? 36 : left.width / 2;
  return {
    left,
    right,
    middle,
    pmx1RightX,
    branchX,
    cableYs: [ringY - CABLE_GAP, ringY] as const,
    // One pair of scissors cuts both of PMX1's cables. With only the direct one cut, the QDevice would vote for PMX1.
    scissors: { x: isWide ? (pmx1RightX + branchX) / 2 : middle - 3, y: bottom - 10 },
    qdevice: { x: branchX, y: QDEVICE_Y },
    watchdog: { x: pmx1RightX - ringInset, y: ringY },
    lock: { x: right.x + ringInset, y: ringY },
    stopwatch: { x: middle, y: isWide ? 16 : bottom + 28 },
    ...timelineAt(bottom + serversToBars, layout),
  };
}
