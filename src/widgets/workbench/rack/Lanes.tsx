/** The lines beside one unit: what runs past, and what touches it. */
import type { ComponentChildren } from 'preact';
import type { DrawnPort } from '../../../course/models/faults/parts.ts';
import { type Segment, segmentsBeside, type Wiring } from './lines.ts';

/** Pixels: between lanes, and from the unit to the first one. */
const [STEP, FIRST] = [14, 12] as const;

/** Width of the strip in which so many lines run. */
function stripWidth({ lines }: Wiring): number {
  return lines.length === 0 ? 0 : FIRST + lines.length * STEP - 6;
}

export type LineState = 'live' | 'dead' | 'slow' | 'copy' | 'stale';

/** What a line does where it touches a unit: a cable carries something, a copy arrives. */
export type Touch = DrawnPort['carries'] | 'arrives';

/** Lines begin under the sockets, at the edge of the box. */
const EDGE = -12;

/** The way between a unit's edge and its lane, drawn around its own height. `x`: of the lane, the edge is at 0. */
function Tap({ x, touch }: { readonly x: number; readonly touch: Touch }) {
  if (touch === 'both') return <path d={`M${EDGE} 0 H${x}`} />;
  if (touch === 'nothing') return <path class="rack-cut" d={`M${x} 0 h-3 m-3 -4 l-7 8 m0 -8 l7 8`} />;
  const head = touch === 'sent' ? 'M4 -4 l5 4 l-5 4' : 'M9 -4 l-5 4 l5 4';
  return <path class={touch === 'arrives' ? '' : 'rack-one-way'} d={`M${EDGE} 0 H${x} ${head}`} />;
}

interface Props {
  readonly wiring: Wiring;
  /** Number of the unit from the top. */
  readonly unit: number;
  readonly side: 'left' | 'right';
  readonly stateOf: (line: string) => LineState;
  /** What gets through at the contact of that number within the unit. */
  readonly touchOf: (contact: number) => Touch;
}

export function Lanes({ wiring, unit, side, stateOf, touchOf }: Props) {
  const width = stripWidth(wiring);
  const direction = side === 'right' ? 1 : -1;
  const edge = side === 'right' ? 0 : width;
  const offset = (lane: number) => FIRST + lane * STEP;
  const share = (part: number) => `${100 * part}%`;
  const piece = ({ line, lane, from, to }: Segment): ComponentChildren => {
    const x = edge + direction * offset(lane);
    return (
      <line key={line} class={`rack-line-${stateOf(line)}`} x1={x} x2={x} y1={share(from)} y2={share(to)} />
    );
  };
  const contacts = wiring.contacts.filter((contact) => contact.unit === unit);
  return (
    <svg class="rack-lanes" width={width} aria-hidden="true">
      {segmentsBeside(unit, wiring.lines, wiring.contacts).map(piece)}
      {contacts.map(({ line, at }, number) => (
        <svg key={`${line} ${at}`} x={edge} y={share(at)} overflow="visible" aria-hidden="true">
          <g class={`rack-line-${stateOf(line)}`} transform={`scale(${direction} 1)`}>
            <Tap x={offset(wiring.lines.indexOf(line))} touch={touchOf(number)} />
            <circle cx={offset(wiring.lines.indexOf(line))} cy="0" r="3" />
          </g>
        </svg>
      ))}
    </svg>
  );
}
