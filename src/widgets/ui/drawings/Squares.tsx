/** Time as rows of squares, of which the downtime is red. */
import { rounded } from './cast/geometry.ts';

export const SQUARES_WIDTH = 286;

interface Props {
  /** The number of squares, and how many of them are downtime. The last of each may be a part of a square. */
  readonly count: number;
  readonly down: number;
  readonly columns: number;
}

export function Squares({ count, down, columns }: Props) {
  const pitch = SQUARES_WIDTH / columns;
  const size = rounded(pitch * 0.88);
  const pathOf = (squares: number): string =>
    Array.from({ length: Math.ceil(squares) }, (_, at) => {
      const [x, y] = [(at % columns) * pitch, Math.floor(at / columns) * pitch].map(rounded);
      return `M${x} ${y}v${size}h${rounded(size * Math.min(1, squares - at))}v-${size}z`;
    }).join('');
  return (
    <>
      <path d={pathOf(count)} fill="var(--shutter)" />
      <path d={pathOf(Math.min(count, down))} fill="var(--failed)" />
    </>
  );
}
