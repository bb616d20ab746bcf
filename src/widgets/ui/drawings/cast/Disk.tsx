/** A guest's disk, and the shop's orders that lie on it. */
import type { ComponentChildren } from 'preact';
import { At, type Placement } from './At.tsx';
import type { Box, Point } from './geometry.ts';
import { Label, ToneSign } from './Label.tsx';
import { memoized } from './memoized.ts';

const RIM = 6;

interface DiskProps extends Box {
  /** Stands below the rim. With a row of orders below it, the disk needs a height of 72. */
  readonly label?: string | undefined;
  /** `missing` is only an outline, and `broken` has a crack. */
  readonly state?: 'present' | 'missing' | 'broken' | undefined;
  readonly opacity?: number | undefined;
  /** Drawn with the disk's upper left corner as their origin. */
  readonly children?: ComponentChildren;
}

export const Disk = memoized(
  ({ x, y, width, height, label, state = 'present', opacity, children }: DiskProps) => {
    const arc = `a${width / 2} ${RIM} 0 0 0`;
    const fill = { present: 'var(--sunken)', missing: 'none', broken: 'var(--failed-ground)' }[state];
    return (
      <At x={x} y={y} opacity={opacity}>
        <g
          stroke={state === 'broken' ? 'var(--failed)' : 'var(--line-strong)'}
          stroke-width={1.2}
          stroke-dasharray={state === 'missing' ? '4 5' : undefined}
        >
          <path d={`M0 ${RIM}V${height - RIM}${arc} ${width} 0V${RIM}${arc} ${-width} 0`} fill={fill} />
          <ellipse
            cx={width / 2}
            cy={RIM}
            rx={width / 2}
            ry={RIM}
            fill={state === 'present' ? 'var(--shutter)' : 'none'}
          />
          {state === 'broken' && (
            <path
              d={`M${width - 14} 2l-5 ${height / 3}l8 ${height / 4}l-6 ${height / 3}`}
              fill="none"
              stroke-width={2}
            />
          )}
        </g>
        {label && (
          <Label x={width / 2} y={28} colour="muted">
            {label}
          </Label>
        )}
        {children}
      </At>
    );
  },
);

const ORDER_PITCH = 26;

/** The centre of a place in the row of orders on a labelled disk, counted from 0. */
export const orderSlotOf = (disk: Box, slots: number, at: number): Point => ({
  x: disk.x + disk.width / 2 + (at - (slots - 1) / 2) * ORDER_PITCH,
  y: disk.y + 49,
});

/**
 * - `stored`: safe
 * - `single`: at risk, because it exists on one node only
 * - `conflicting`: contradicts an order with the same number
 * - `lost`: confirmed to the customer, but gone
 * - `receipt`: the customer's own copy
 */
export type OrderState = 'stored' | 'single' | 'conflicting' | 'lost' | 'receipt';

const ORDER_COLOURS = {
  stored: 'data-sector',
  single: 'degraded',
  conflicting: 'failed',
  lost: 'failed',
  receipt: 'healthy',
} as const;

interface OrderProps extends Placement {
  /** An order that lies under others shows none. */
  readonly number: number | undefined;
  readonly state?: OrderState | undefined;
}

/** A receipt of 22 by 28 units, centred on the point. */
export const Order = memoized(({ number, state = 'stored', ...place }: OrderProps) => {
  const colour = ORDER_COLOURS[state];
  return (
    <At {...place}>
      <path
        d="M-11-14h22v28l-3.7-3-3.6 3-3.7-3-3.7 3-3.6-3-3.7 3z"
        fill={`var(--${colour}-ground)`}
        stroke={`var(--${colour})`}
        stroke-width={1.4}
        stroke-dasharray={state === 'lost' ? '2 3' : undefined}
      />
      {state === 'lost' ? (
        <ToneSign x={0} y={-1} scale={1.2} tone="failed" />
      ) : (
        <Label x={0} y={4} colour={colour} isBold>
          {String(number ?? '')}
        </Label>
      )}
      {state === 'single' && <ToneSign x={9} y={-14} scale={0.85} tone="degraded" />}
      {state === 'conflicting' && <ToneSign x={10} y={-13} scale={0.85} tone="failed" />}
    </At>
  );
});
