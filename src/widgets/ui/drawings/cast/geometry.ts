/** Points and paths in a drawing's own units. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

/** The corners of a path, in order. */
export type Route = readonly [Point, Point, ...Point[]];

/** Keeps the numbers in the markup short. */
export const rounded = (value: number): number => Math.round(value * 100) / 100;

export const mix = (from: number, to: number, share: number): number => from + (to - from) * share;

export const distance = (from: Point, to: Point): number => Math.hypot(to.x - from.x, to.y - from.y);

/** The point at `share` of the way. With `lift`, the way is an arc that rises by so many units. */
export function between(from: Point, to: Point, share: number, lift = 0): Point {
  return { x: mix(from.x, to.x, share), y: mix(from.y, to.y, share) - 4 * lift * share * (1 - share) };
}

export function segmentsOf(route: Route): readonly (readonly [from: Point, to: Point])[] {
  return route.slice(1).map((to, at) => [route[at] ?? to, to]);
}

export const lengthOf = (route: Route): number =>
  segmentsOf(route).reduce((sum, [from, to]) => sum + distance(from, to), 0);

/** The point at `share` of the route's length. */
export function along(route: Route, share: number): Point {
  let rest = share * lengthOf(route);
  for (const [from, to] of segmentsOf(route)) {
    const length = distance(from, to);
    if (rest < length) return between(from, to, rest / length);
    rest -= length;
  }
  return route.at(-1) ?? route[0];
}

export const coordinates = ({ x, y }: Point): string => `${rounded(x)} ${rounded(y)}`;

const CORNER = 10;

/** SVG path data for a line through the points, with round corners. */
export function pathThrough(points: readonly Point[]): string {
  const steps = points.map((point, at) => {
    const [before, after] = [points[at - 1], points[at + 1]];
    if (!before) return `M${coordinates(point)}`;
    if (!after) return `L${coordinates(point)}`;
    const towards = (other: Point) => between(point, other, Math.min(0.5, CORNER / distance(point, other)));
    return `L${coordinates(towards(before))}Q${coordinates(point)} ${coordinates(towards(after))}`;
  });
  return steps.join('');
}
