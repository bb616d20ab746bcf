/** A block of data, as a disk or a pool stores it. */
import { At, type Placement } from './At.tsx';
import { Label, ToneSign } from './Label.tsx';
import { memoized } from './memoized.ts';

/**
 * - `new`: just written
 * - `old`: replaced by a newer version
 * - `damaged`: readable, but wrong
 * - `lost`: unreadable
 * - `free`: an empty place
 */
export type BlockState = 'stored' | 'new' | 'parity' | 'old' | 'damaged' | 'lost' | 'free';

const LOOKS = {
  stored: { fill: 'data-sector-ground', line: 'data-sector', text: 'data-sector' },
  new: { fill: 'data-sector', line: 'data-sector', text: 'panel' },
  parity: { fill: 'panel', line: 'parity-sector', text: 'parity-sector' },
  old: { fill: 'shutter', line: 'line-strong', text: 'ink' },
  damaged: { fill: 'failed-ground', line: 'failed', text: 'failed' },
  lost: { fill: 'failed-ground', line: 'failed', text: 'failed' },
  free: { fill: 'sunken', line: 'line-strong', text: 'muted' },
} as const;

interface Props extends Placement {
  readonly children?: string | undefined;
  readonly state?: BlockState | undefined;
  readonly width?: number | undefined;
  readonly height?: number | undefined;
  readonly size?: number | undefined;
}

/** Centred on the point. */
export const Block = memoized(
  ({ children = '', state = 'stored', width = 30, height = 24, size = 14, ...place }: Props) => {
    const { fill, line, text } = LOOKS[state];
    return (
      <At {...place}>
        <rect
          x={-width / 2}
          y={-height / 2}
          width={width}
          height={height}
          rx={4}
          fill={`var(--${fill})`}
          stroke={`var(--${line})`}
          stroke-width={1.4}
          stroke-dasharray={state === 'lost' || state === 'free' ? '3 4' : undefined}
        />
        {state === 'lost' ? (
          <ToneSign x={0} y={0} scale={1.2} tone="failed" />
        ) : (
          <Label x={0} y={size * 0.36} colour={text} size={size} isBold={state !== 'free'}>
            {children}
          </Label>
        )}
        {state === 'damaged' && <ToneSign x={width / 2 - 1} y={1 - height / 2} tone="failed" />}
      </At>
    );
  },
);
