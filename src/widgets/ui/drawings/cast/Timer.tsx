/** The parts that show time: a countdown as a ring, and the real time beside a time-lapse. */
import { minuteClockText } from '#i18n/duration.ts';
import type { Tone } from '../StatusIcon.tsx';
import { At, type Placement } from './At.tsx';
import { rounded } from './geometry.ts';
import { Label } from './Label.tsx';

interface RingProps extends Placement {
  /** How much of the ring is filled, from 0 to 1. */
  readonly share: number;
  readonly colour: Tone | 'data-sector';
  readonly radius?: number;
  /** Stands inside the ring, such as the seconds that are left. */
  readonly children?: string | undefined;
}

/** Centred on the point. */
export function Ring({ share, colour, radius = 18, children, ...place }: RingProps) {
  return (
    <At {...place}>
      <circle r={radius} fill="var(--panel)" stroke="var(--line)" stroke-width={5} />
      <circle
        r={radius}
        fill="none"
        stroke={`var(--${colour})`}
        stroke-width={5}
        stroke-linecap="butt"
        pathLength={100}
        stroke-dasharray={`${rounded(share * 100)} 100`}
        transform="rotate(-90)"
      />
      {children && (
        <Label x={0} y={5} isBold>
          {children}
        </Label>
      )}
    </At>
  );
}

/** A stopwatch with minutes and seconds, 96 by 26 units, centred on the point. Its hand turns once a minute. */
export function Stopwatch({ seconds, ...place }: Placement & { readonly seconds: number }) {
  return (
    <At {...place}>
      <g fill="none" stroke="var(--ink)" stroke-width={1.8} transform="translate(-38 1)">
        <circle r={9} fill="var(--panel)" />
        <path d="M-3-13h6M0-13v4" />
        <path d="M0 0V-6" transform={`rotate(${rounded(seconds * 6)})`} />
      </g>
      <Label x={-22} y={6} anchor="start" size={15} isBold>
        {`${minuteClockText(Math.floor(seconds))}\u00a0min`}
      </Label>
    </At>
  );
}
