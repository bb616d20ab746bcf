/** Votes, and the tray in which a node gathers those that it can reach. */
import { At, type Placement } from './At.tsx';
import type { Point } from './geometry.ts';
import { Label } from './Label.tsx';
import { memoized } from './memoized.ts';

const PITCH = 35;

interface VoteProps extends Placement {
  /** A node's own vote is filled, another node's is an outline, and the QDevice's has the QDevice's shape. */
  readonly from: 'self' | 'node' | 'qdevice';
}

/** A token with a tick, centred on the point. */
export const Vote = memoized(({ from, ...place }: VoteProps) => {
  const [fill, tick] = from === 'node' ? ['var(--panel)', 'var(--ink)'] : ['var(--ink)', 'var(--panel)'];
  return (
    <At {...place}>
      <g fill={fill} stroke="var(--ink)" stroke-width={2}>
        {from === 'qdevice' ? <path d="M0-13L13 0L0 13L-13 0z" /> : <circle r={11} />}
      </g>
      <path d="M-4.5 .5l3 3l6-6.5" fill="none" stroke={tick} stroke-width={2.2} />
    </At>
  );
});

/** The centre of a tray's slot, counted from 0. `tray` is the centre of the row. */
export const slotOf = (tray: Point, slots: number, at: number): Point => ({
  x: tray.x + (at - (slots - 1) / 2) * PITCH,
  y: tray.y,
});

interface TrayProps extends Point {
  readonly slots: number;
  readonly needed: number;
  readonly isQuorate: boolean;
  /** `needed` stands above the slots, in the colour of the frame around those that a quorum needs, and `count` below. */
  readonly labels?: { readonly needed: string; readonly count: string } | undefined;
}

/** The empty slots. With its labels, it reaches 36 units above and below the point. Draw the votes on top, at `slotOf`. */
export function VoteTray({ x, y, slots, needed, isQuorate, labels }: TrayProps) {
  const tone = isQuorate ? 'healthy' : 'blocked';
  const left = (-slots * PITCH) / 2;
  return (
    <At x={x} y={y} tone={tone}>
      <rect
        x={left}
        y={-17}
        width={needed * PITCH}
        height={34}
        rx={17}
        fill="var(--ground)"
        stroke="var(--tone)"
        stroke-width={1.5}
      />
      {Array.from({ length: slots }, (_, at) => (
        <circle
          key={at}
          cx={left + (at + 0.5) * PITCH}
          r={10}
          fill="none"
          stroke="var(--line-strong)"
          stroke-dasharray="3 3.3"
        />
      ))}
      {labels && (
        <>
          <Label x={0} y={-23} colour={tone}>
            {labels.needed}
          </Label>
          <Label x={0} y={34}>
            {labels.count}
          </Label>
        </>
      )}
    </At>
  );
}
