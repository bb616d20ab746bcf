/** Formats the progress and summary output of dd. */

/** The totals of a dd run. `blocksIn` and `blocksOut` count full blocks; `partIn` and `partOut` count partial ones. */
export interface DdStatistics {
  readonly blocksIn: number;
  readonly partIn: number;
  readonly blocksOut: number;
  readonly partOut: number;
  readonly bytes: number;
  readonly seconds: number;
}

/** Formats a size as dd does, with one decimal below 10: `1.0 MB`, `102 MiB`. */
function scaled(bytes: number, base: number, units: readonly string[]): string {
  let [value, at] = [bytes, 0];
  while (value >= base && at < units.length - 1) {
    value /= base;
    at++;
  }
  const isSmall = at > 0 && value < 9.95;
  return `${isSmall ? value.toFixed(1) : Math.round(value)} ${units[at]}`;
}

const DECIMAL = ['bytes', 'kB', 'MB', 'GB', 'TB'];
const BINARY = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB'];

/** The line with the bytes copied, the time and the rate. */
export function transferText(bytes: number, seconds: number): string {
  const sizes = [
    ...(bytes >= 1000 ? [scaled(bytes, 1000, DECIMAL)] : []),
    ...(bytes >= 1024 ? [scaled(bytes, 1024, BINARY)] : []),
  ];
  const spelt = sizes.length > 0 ? ` (${sizes.join(', ')})` : '';
  const rate = seconds > 0 && bytes > 0 ? scaled(bytes / seconds, 1000, ['B', 'kB', 'MB', 'GB']) : '0.0 kB';
  return `${bytes} bytes${spelt} copied, ${Number(seconds.toPrecision(6))} s, ${rate}/s`;
}

/** The final statistics, as far as dd's `status=` option allows them. */
export function ddSummary(copied: DdStatistics, status: string): string {
  if (status === 'none') return '';
  const { blocksIn, partIn, blocksOut, partOut, bytes, seconds } = copied;
  const records = `${blocksIn}+${partIn} records in\n${blocksOut}+${partOut} records out\n`;
  return status === 'noxfer' ? records : `${records}${transferText(bytes, seconds)}\n`;
}
