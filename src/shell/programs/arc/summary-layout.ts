/** Line layout of `arc_summary`: a label on the left and one or two right-aligned values. */
import type { ArcStatistics } from './statistics.ts';

export const WIDTH = 72;
export const INDENT = ' '.repeat(8);

/** Formats a size, e.g. `3.8 GiB` or `512 Bytes`. */
export function bytesText(bytes: number): string {
  const units = ['KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
  const unit = units.findLastIndex((_, at) => bytes >= 1024 ** (at + 1));
  return unit < 0 ? `${bytes} Bytes` : `${(bytes / 1024 ** (unit + 1)).toFixed(1)} ${units[unit]}`;
}

/** Formats a count, e.g. `12.4k`. */
export function countText(count: number): string {
  const units = ['k', 'M', 'G', 'T'];
  const unit = units.findLastIndex((_, at) => count >= 1000 ** (at + 1));
  return unit < 0 ? String(count) : `${(count / 1000 ** (unit + 1)).toFixed(1)}${units[unit]}`;
}

export function shareText(part: number, whole: number): string {
  if (whole === 0) return 'n/a';
  const text = `${((100 * part) / whole).toFixed(1)} %`;
  return text === '0.0 %' && part > 0 ? '< 0.1 %' : text;
}

/** A line whose values end at the right margin. */
export function line(text: string, value: string, share?: string): string {
  const values = share === undefined ? value : `  ${share.padStart(9)}  ${value.padStart(9)}`;
  return `${text}${' '.repeat(Math.max(0, WIDTH - text.length - values.length))}${values}\n`;
}

/** The lines of one paragraph, each with a label and the name of a statistic. */
export type Rows = readonly (readonly [label: string, name: string])[];

/** Formats rows with each value and its percentage of `whole`. */
export function formatRowsWithPercent(
  rows: Rows,
  statistic: ArcStatistics,
  whole: number,
  text: (value: number) => string,
): string {
  return rows
    .map(([label, name]) =>
      line(`${INDENT}${label}:`, text(statistic(name)), shareText(statistic(name), whole)),
    )
    .join('');
}

/** Formats rows with their values only. */
export function formatRows(rows: Rows, statistic: ArcStatistics, text: (value: number) => string): string {
  return rows.map(([label, name]) => line(`${INDENT}${label}:`, text(statistic(name)))).join('');
}
