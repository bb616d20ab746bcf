/** A network cable with its plugs, and the heartbeats that travel on it. */
import type { Tone } from '../StatusIcon.tsx';
import { At, type Placement } from './At.tsx';
import {
  along,
  between,
  coordinates,
  distance,
  lengthOf,
  type Point,
  pathThrough,
  type Route,
  segmentsOf,
} from './geometry.ts';

/** The longest piece that hangs loose on each side of a cut. */
const LOOSE_END = 50;

function longestSegment(route: Route): { readonly at: number; readonly from: Point; readonly to: Point } {
  return segmentsOf(route)
    .map(([from, to], at) => ({ at, from, to }))
    .reduce((best, one) => (distance(one.from, one.to) > distance(best.from, best.to) ? one : best));
}

/** Where a cable parts when it is cut: in the middle of its longest straight piece. */
export function cutPoint(route: Route): Point {
  const { from, to } = longestSegment(route);
  return between(from, to, 0.5);
}

/** One side of a cut cable. `fixed` are its corners, from the plug towards the cut. */
function hangingPath(fixed: readonly Point[], middle: Point, drop: number): string {
  const corner = fixed.at(-1) ?? middle;
  const loose = Math.min(LOOSE_END, distance(corner, middle) - 6);
  const back = (length: number) => between(middle, corner, length / distance(corner, middle));
  const tip = back(loose * 0.4 * drop);
  const sway = Math.max(16, loose * 0.6) * drop;
  const isUpright = Math.abs(corner.x - middle.x) < Math.abs(corner.y - middle.y);
  const end = isUpright
    ? { ...tip, x: tip.x + (sway / 2) * Math.sign(corner.y - middle.y) }
    : { ...tip, y: tip.y + sway };
  return `${pathThrough([...fixed, back(loose)])}Q${coordinates(back(loose * 0.5))} ${coordinates(end)}`;
}

function cutPath(route: Route, drop: number): string {
  const { at } = longestSegment(route);
  const sides = [route.slice(0, at + 1), route.slice(at + 1).reverse()];
  return sides.map((fixed) => hangingPath(fixed, cutPoint(route), drop)).join('');
}

function Plug({ at, towards }: { readonly at: Point; readonly towards: Point }) {
  const degrees = Math.round((Math.atan2(towards.y - at.y, towards.x - at.x) * 180) / Math.PI);
  return (
    <path
      d="M0-5h7v2h3v6h-3v2h-7z"
      transform={`translate(${coordinates(at)}) rotate(${degrees})`}
      stroke-width={1}
    />
  );
}

interface CableProps {
  readonly route: Route;
  /** 0 is whole. Towards 1, the two ends fall and hang. */
  readonly cut?: number | undefined;
  readonly tone?: Tone | undefined;
  /** The line's width. Use it to show a link's speed. */
  readonly weight?: number | undefined;
  /** The ends that have a plug. An end without one joins another cable. */
  readonly plugs?: 'both' | 'start' | 'none' | undefined;
}

export function Cable({ route, cut = 0, tone, weight = 3, plugs = 'both' }: CableProps) {
  const colour = `var(--${tone ?? 'cable'})`;
  const [last = route[1], beforeLast = route[0]] = route.slice(-2).reverse();
  return (
    <g fill={colour} stroke={colour}>
      <path d={cut > 0 ? cutPath(route, cut) : pathThrough(route)} fill="none" stroke-width={weight} />
      {plugs !== 'none' && <Plug at={route[0]} towards={route[1]} />}
      {plugs === 'both' && <Plug at={last} towards={beforeLast} />}
    </g>
  );
}

/** The way from a node to the QDevice. It is dotted, because it leads over the LAN and is no cable of its own. */
export function LanPath({
  route,
  tone = 'unknown',
  opacity,
}: Pick<CableProps, 'route' | 'tone'> & Pick<Placement, 'opacity'>) {
  return (
    <At x={0} y={0} tone={tone} opacity={opacity}>
      <path
        d={pathThrough(route)}
        fill="none"
        stroke="var(--tone)"
        stroke-width={tone === 'healthy' ? 3.5 : 2.5}
        stroke-dasharray="0.1 6"
      />
    </At>
  );
}

/** One heartbeat, centred on the point. */
export function Heart({ tone = 'healthy', ...place }: Placement & { readonly tone?: Tone | undefined }) {
  return (
    <At {...place} tone={tone}>
      <path
        d="M0 7C-11-1-6.5-10 0-4C6.5-10 11-1 0 7z"
        fill="var(--tone)"
        stroke="var(--sunken)"
        stroke-width={3}
        paint-order="stroke"
      />
    </At>
  );
}

/** In units per second, and in units. */
const HEART = { speed: 42, pitch: 44 } as const;

interface HeartbeatProps {
  readonly route: Route;
  readonly time: number;
  readonly opacity?: number | undefined;
}

/** A steady stream of heartbeats along a cable. They grow out of one plug and shrink into the other. */
export function Heartbeats({ route, time, opacity }: HeartbeatProps) {
  const length = lengthOf(route);
  const first = (time * HEART.speed + HEART.pitch / 2) % HEART.pitch;
  const offsets = Array.from(
    { length: Math.ceil((length - first) / HEART.pitch) },
    (_, at) => first + at * HEART.pitch,
  );
  return (
    <>
      {offsets.map((offset, at) => (
        <Heart
          key={at}
          {...along(route, offset / length)}
          scale={Math.min(1, offset / 12, (length - offset) / 12)}
          opacity={opacity}
        />
      ))}
    </>
  );
}
