/** Draws a grid of cells with two SVG patterns and a few rectangles, so that 8,760 cells cost no more than one. */
import type { CellGrid } from './model.ts';

interface Props {
  readonly id: string;
  readonly caption: string;
  readonly alt: string;
  readonly field: CellGrid;
}

/** Drawing units per cell. */
const cell = 10;

export function CellPicture({ id, caption, alt, field }: Props) {
  const { columns, rows, filled } = field;
  const width = columns * cell;
  const height = rows * cell;
  const scaled = filled.map(({ x, y, width: w, height: h }) => ({
    key: `${x} ${y} ${h}`,
    x: x * cell,
    y: y * cell,
    // Keep even a tiny fraction of a cell visible.
    width: Math.max(w * cell, 1),
    height: h * cell,
  }));
  return (
    <figure class="ruler-figure">
      <svg class="ruler-cells" viewBox={`0 0 ${width} ${height}`} role="img" aria-label={alt}>
        <defs>
          <pattern id={`${id}-grid`} width={cell} height={cell} patternUnits="userSpaceOnUse">
            <rect class="ruler-gap" x={cell - 1.6} width="1.6" height={cell} />
            <rect class="ruler-gap" y={cell - 1.6} width={cell} height="1.6" />
          </pattern>
          <pattern id={`${id}-hatch`} width="16" height="16" patternUnits="userSpaceOnUse">
            <path class="ruler-hatch" d="M-4 12 L12 -4 M4 20 L20 4" />
          </pattern>
        </defs>
        <rect class="ruler-up" width={width} height={height} />
        {scaled.map(({ key, ...rect }) => (
          <g key={key}>
            <rect class="ruler-down" {...rect} />
            <rect fill={`url(#${id}-hatch)`} {...rect} />
          </g>
        ))}
        <rect fill={`url(#${id}-grid)`} width={width} height={height} />
      </svg>
      <figcaption>{caption}</figcaption>
    </figure>
  );
}
