/** Formats sizes and counts as Ceph's tools do (include/types.h, common/Formatter, common/ceph_time.cc). */

const MAX_WIDTH = 7;

function scaled(value: number, base: number, units: readonly string[]): string {
  let unit = 0;
  while (value >= base ** (unit + 1) && unit < units.length - 1) unit += 1;
  const shown = value / base ** unit;
  const word = units[unit] ?? '';
  if (Number.isInteger(shown)) return `${shown}${word}`;
  const texts = [2, 1, 0].map((digits) => `${shown.toFixed(digits)}${word}`);
  return texts.find((text) => text.length <= MAX_WIDTH) ?? texts.at(-1) ?? '';
}

/** Formats a size in binary units, e.g. `3.9 GiB`. */
export function formatCephBytes(value: number): string {
  return scaled(Math.round(value), 1024, [' B', ' KiB', ' MiB', ' GiB', ' TiB', ' PiB']);
}

/** Formats a count with a decimal suffix, e.g. `1.02k`. */
export function formatCephCount(value: number): string {
  return scaled(value, 1000, ['', 'k', 'M', 'G', 'T', 'P']);
}
