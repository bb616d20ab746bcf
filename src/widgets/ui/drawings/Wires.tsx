/**
 * Draws the cables between the parts of a drawing, as an SVG stretched over the positioned parent. The x coordinate
 * runs from 0 to 100.
 */
import './wires.css';

export interface Wire {
  readonly path: string;
  readonly class?: string | undefined;
  /** A wire that is down is drawn dotted. */
  readonly isDown?: boolean;
}

export function Wires({
  wires,
  height = 100,
}: {
  readonly wires: readonly Wire[];
  readonly height?: number;
}) {
  return (
    <svg class="draw-wires" viewBox={`0 0 100 ${height}`} preserveAspectRatio="none" aria-hidden="true">
      {wires.map((wire) => (
        <path key={wire.path} d={wire.path} class={wire.class} data-down={wire.isDown} />
      ))}
    </svg>
  );
}
