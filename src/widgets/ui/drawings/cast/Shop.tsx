/** The guests: the shop with its awning, and any other guest as a plain building. Both have a shutter. */
import type { ComponentChildren } from 'preact';
import type { Tone } from '../StatusIcon.tsx';
import { At, type Placement } from './At.tsx';
import { rounded } from './geometry.ts';
import { memoized } from './memoized.ts';

/** Of a guest at scale 1. It stands centred on `x`, with its top at `y`. */
export const GUEST_SIZE = { width: 84, height: 70 } as const;

interface Props extends Placement {
  /** How far the shutter is up: 0 for a stopped guest, 1 for one that serves, and between them while it boots. */
  readonly open: number;
  /** Without it, a guest is `healthy` unless its shutter is down. */
  readonly tone?: Tone | undefined;
  /** What the window shows, with the window's centre as the origin. There is room for 30 by 20 units. */
  readonly children?: ComponentChildren;
}

const SLAT = 7;

function Front({ open, children }: Pick<Props, 'open' | 'children'>) {
  const drop = rounded(52 * (1 - open));
  const slats = `M-35 ${17 + drop}${`h70m-70-${SLAT}`.repeat(Math.ceil(drop / SLAT))}`;
  return (
    <g stroke="var(--tone)">
      <rect x={-36} y={12} width={72} height={58} rx={3} fill="var(--ground)" stroke-width={1.5} />
      {open > 0 && (
        <>
          <rect x={-29} y={34} width={36} height={26} rx={2} fill="var(--panel)" />
          <rect x={13} y={34} width={16} height={36} rx={2} fill="var(--tone)" />
          <At x={-11} y={47}>
            {children}
          </At>
        </>
      )}
      {drop > 0 && (
        <>
          <rect x={-35} y={17} width={70} height={drop} fill="var(--shutter)" stroke="none" />
          <path d={slats} stroke="var(--line-strong)" />
        </>
      )}
    </g>
  );
}

/** Every second one of the awning's six stripes, from the stripe with this index. */
const stripesFrom = (first: number): string =>
  [0, 2, 4]
    .map((at) => `M${(at + first) * 12 - 36} 0h12L${(at + first) * 14 - 28} 19a7 7 0 0 1-14 0z`)
    .join('');

const AWNING = { coloured: stripesFrom(0), white: stripesFrom(1) };

const toneOf = ({ tone, open }: Props): Tone => tone ?? (open > 0 ? 'healthy' : 'unknown');

export const Shop = memoized((props: Props) => {
  const { open, children, ...place } = props;
  return (
    <At {...place} tone={toneOf(props)}>
      <Front open={open}>{children}</Front>
      <g stroke="var(--tone)" stroke-width={1.2}>
        <path d={AWNING.coloured} fill="var(--tone)" />
        <path d={AWNING.white} fill="var(--panel)" />
      </g>
    </At>
  );
});

/** A guest other than the shop. */
export const Guest = memoized((props: Props) => {
  const { open, children, ...place } = props;
  return (
    <At {...place} tone={toneOf(props)}>
      <Front open={open}>{children}</Front>
      <path d="M-40 19L-30 3H30L40 19z" fill="var(--tone)" stroke="var(--tone)" stroke-width={3} />
    </At>
  );
});

/** The outline of a place where a guest could run, but does not. */
export function EmptyLot(place: Placement) {
  return (
    <At {...place}>
      <path
        d="M-36 0H36L42 22H36V70H-36V22H-42z"
        fill="none"
        stroke="var(--line-strong)"
        stroke-width={1.5}
        stroke-dasharray="4 5"
      />
    </At>
  );
}
