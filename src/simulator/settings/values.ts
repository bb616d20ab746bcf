/** Booleans, lists and sizes, as Proxmox VE reads them on the command line and in its configuration files. */

const SIZE_UNITS = ['', 'K', 'M', 'G', 'T'];

/** Reads `1`, `on`, `yes`, `true` and their opposites, in any case. Anything else is undefined (`parse_boolean`). */
export function parseBoolean(text: string | undefined): boolean | undefined {
  if (text === undefined) return undefined;
  if (/^(?:1|on|yes|true)$/i.test(text)) return true;
  return /^(?:0|off|no|false)$/i.test(text) ? false : undefined;
}

/** Whether a switch is on. A container's file keeps a value that is no boolean, and Perl takes that as true. */
export function isOn(text: string | undefined): boolean {
  return parseBoolean(text) ?? Boolean(text);
}

/** Rewrites a boolean as `1` or `0`. Other text is returned unchanged, so that a check can quote it. */
export function normaliseBoolean(text: string): string {
  const value = parseBoolean(text);
  return value === undefined ? text : String(Number(value));
}

/** Splits a list at commas, semicolons and white space (`split_list`). */
export function splitList(text: string | undefined): string[] {
  return (text ?? '').split(/[,;\s]+/).filter((item) => item !== '');
}

/** Reads a size such as `32G` or `1.5T` as bytes. The unit must be in upper case (`parse_size`). */
export function parseSize(text: string | undefined): number | undefined {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?)(?:([KMGT])(?:iB)?)?$/.exec(text ?? '') ?? [];
  return number === undefined ? undefined : Math.floor(Number(number) * 1024 ** SIZE_UNITS.indexOf(unit));
}

/** Writes a size in the largest unit that divides it: `32G`, `4100M`. */
export function formatSize(bytes: number): string {
  let [size, unit] = [bytes, 0];
  for (; size > 0 && size % 1024 === 0 && unit < SIZE_UNITS.length - 1; unit++) size /= 1024;
  return `${size}${SIZE_UNITS[unit]}`;
}
