/** Formats sizes and durations as the Proxmox VE tools do (PVE::Format). */

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/** Formats a size, such as `15.62 GiB`. Migration logs use one decimal. */
export function bytesText(bytes: number, decimals = 2): string {
  let rest = bytes;
  let unit = 0;
  for (; rest >= 1024 && unit < UNITS.length - 1; unit++) rest /= 1024;
  return `${rest.toFixed(decimals)} ${UNITS[unit]}`;
}

const SPANS = [
  ['w', 604_800],
  ['d', 86_400],
  ['h', 3600],
  ['m', 60],
  ['s', 1],
] as const;

/** Formats seconds, for example as `1h 12m 5s`. */
export function durationText(seconds: number): string {
  let rest = Math.round(seconds);
  const parts = SPANS.flatMap(([unit, length]) => {
    const count = Math.floor(rest / length);
    rest -= count * length;
    return count > 0 ? [`${count}${unit}`] : [];
  });
  return parts.length === 0 ? '0s' : parts.join(' ');
}
