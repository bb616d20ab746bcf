import type { ComponentChildren } from 'preact';
import type { Tone } from '../StatusIcon.tsx';
import { coordinates, type Point, rounded } from './geometry.ts';

export interface Placement extends Point {
  readonly scale?: number | undefined;
  /** At 0, nothing is drawn. */
  readonly opacity?: number | undefined;
}

interface Props extends Placement {
  /** Sets `var(--tone)` and `var(--ground)` for the children. */
  readonly tone?: Tone | undefined;
  readonly children: ComponentChildren;
}

/** Moves the origin of its children to a point of the drawing. */
export function At({ x, y, scale = 1, opacity = 1, tone, children }: Props) {
  if (opacity <= 0) return null;
  const transform = `translate(${coordinates({ x, y })})${scale === 1 ? '' : ` scale(${rounded(scale)})`}`;
  return (
    <g transform={transform} opacity={opacity < 1 ? rounded(opacity) : undefined} data-tone={tone}>
      {children}
    </g>
  );
}
