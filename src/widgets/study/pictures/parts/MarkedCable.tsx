/** Draws a network cable for the picture questions, with a lightning bolt where it is about to be cut. */
import type { ComponentChildren } from 'preact';
import { At, type Placement } from '../../../ui/drawings/cast/At.tsx';
import { Cable, cutPoint } from '../../../ui/drawings/cast/Cable.tsx';
import type { Point, Route } from '../../../ui/drawings/cast/geometry.ts';

interface Props {
  readonly route: Route;
  /** The progress of the cut, from 0 (only marked) to 1. Undefined for a cable that stays intact. */
  readonly cut: number | undefined;
}
type Corner = readonly [x: number, y: number];

const pointOf = ([x, y]: Corner): Point => ({ x, y });

export function routeOf(from: Corner, to: Corner, ...rest: readonly Corner[]): Route {
  return [pointOf(from), pointOf(to), ...rest.map(pointOf)];
}

/** A lightning bolt, 18 by 28 units, centred on the point. */
export function FaultMark(place: Placement): ComponentChildren {
  return (
    <At {...place}>
      <path
        d="M4-14L-9 3h7l-2 11L9-3H2z"
        fill="var(--failed)"
        stroke="var(--sunken)"
        stroke-width={4}
        paint-order="stroke"
      />
    </At>
  );
}

export function MarkedCable({ route, cut }: Props): ComponentChildren {
  return (
    <>
      <Cable route={route} cut={cut} tone={cut ? 'failed' : undefined} />
      {cut !== undefined && <FaultMark {...cutPoint(route)} opacity={1 - cut} />}
    </>
  );
}
