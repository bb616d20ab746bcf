/** Draws memory pages as a grid, with one shape for each state of a page. */
import type { Page } from './model.ts';
import './pages.css';

const CELL = 10;
const SQUARE = 'm1 1h8v8h-8z';
export const PAGE_STATES = [
  { state: 'current', tone: 'healthy', shape: SQUARE },
  { state: 'dirty', tone: 'degraded', shape: 'm5 1l4.5 8h-9z' },
  { state: 'missing', tone: 'unknown', shape: 'm4 4h2v2h-2z' },
] as const;

export function Pages({
  pages,
  columns,
  rows,
}: {
  readonly pages: readonly Page[];
  readonly columns: number;
  readonly rows: number;
}) {
  const corner = (page: number) => `M${(page % columns) * CELL} ${Math.floor(page / columns) * CELL}`;
  return (
    <svg class="mx-pages" viewBox={`0 0 ${columns * CELL} ${rows * CELL}`} aria-hidden="true">
      {PAGE_STATES.map(({ state, tone, shape }) => (
        <path
          key={state}
          data-tone={tone}
          d={pages.map((one, page) => (one === state ? corner(page) + shape : '')).join('')}
        />
      ))}
    </svg>
  );
}
