/**
 * The view model of the nines ruler, which shows the downtime that an availability allows: a period as a grid of
 * hours, and the first hour of downtime as a grid of seconds.
 */
import { downtimeIn } from '#availability/downtime.ts';
import type { Range } from '#availability/issue.ts';
import { fromAvailability } from '#availability/step.ts';

export type RulerPeriod = 'year' | 'month' | 'week';
export const rulerPeriods = ['year', 'month', 'week'] as const satisfies readonly RulerPeriod[];

export interface RulerSettings {
  readonly availability: number;
  readonly period: RulerPeriod;
}

export const availabilityRange: Range = { minimum: 0, maximumExclusive: 1 };

/** Rectangle in units of cells. */
interface CellRect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A grid of equal cells, filled from the first cell onwards. */
export interface CellGrid {
  readonly columns: number;
  readonly rows: number;
  readonly filled: readonly CellRect[];
}

export interface RulerView {
  readonly unavailability: number;
  readonly downtimeHours: number;
  readonly periodMinutes: number;
  /** The whole period: one cell is an hour. */
  readonly hours: CellGrid;
  /** The first hour of the downtime: one cell is a second, one row a minute. */
  readonly seconds: CellGrid;
}

const HOUR_GRID_SIZES: Readonly<Record<RulerPeriod, { columns: number; rows: number }>> = {
  year: { columns: 120, rows: 73 },
  month: { columns: 73, rows: 10 },
  week: { columns: 24, rows: 7 },
};
const SECONDS_GRID_SIZE = { columns: 60, rows: 60 };

export function rulerViewOf({ availability, period }: RulerSettings): RulerView {
  const { unavailability } = fromAvailability(availability);
  const { downtimeHours, periodHours } = downtimeIn(period, unavailability);
  return {
    unavailability,
    downtimeHours,
    periodMinutes: periodHours * 60,
    hours: fillGrid(HOUR_GRID_SIZES[period], downtimeHours),
    seconds: fillGrid(SECONDS_GRID_SIZE, Math.min(1, downtimeHours) * 3_600),
  };
}

/** Computes the rectangles that cover the first `cells` of a grid: the full rows, a partial row and a partial cell. */
export function fillGrid(gridSize: { columns: number; rows: number }, cells: number): CellGrid {
  const { columns, rows } = gridSize;
  const whole = Math.floor(cells);
  const wholeRows = Math.floor(whole / columns);
  const cellsInLastRow = whole % columns;
  const filled: CellRect[] = [
    { x: 0, y: 0, width: columns, height: wholeRows },
    { x: 0, y: wholeRows, width: cellsInLastRow, height: 1 },
    { x: cellsInLastRow, y: wholeRows, width: cells - whole, height: 1 },
  ];
  return { columns, rows, filled: filled.filter(({ width, height }) => width > 0 && height > 0) };
}
