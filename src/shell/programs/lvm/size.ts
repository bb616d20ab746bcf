/** Formats sizes as LVM does (`dm_size_to_string()` of lvm2 2.03). */

export interface SizeStyle {
  /**
   * The value of `--units`. `r` picks a suitable unit and marks rounded-up numbers with `<`; `h` does the same
   * without the mark. Any other letter is a fixed unit.
   */
  readonly unit: string;
  /** Use long unit suffixes, such as `GiB` instead of `g`. */
  readonly isLong?: boolean;
  readonly hasSuffix?: boolean;
}

export const DEFAULT_SIZE_STYLE: SizeStyle = { unit: 'r' };

const LETTERS = 'bkmgtpe';

/** Bytes per unit. Lower-case letters are powers of 1024, upper-case letters powers of 1000. */
function unitBytes(unit: string): number | undefined {
  if (/^[sS]$/.test(unit)) return 512;
  const exponent = LETTERS.indexOf(unit.toLowerCase());
  if (exponent < 0) return undefined;
  return (unit === unit.toLowerCase() ? 1024 : 1000) ** exponent;
}

/** Checks whether a letter is a valid value for `--units`. */
export function isUnit(unit: string): boolean {
  return /^[hHrR]$/.test(unit) || unitBytes(unit) !== undefined;
}

function longSuffix(letter: string): string {
  const isDecimal = letter === letter.toUpperCase();
  return letter.toLowerCase() === 'b' ? ' B ' : ` ${letter.toUpperCase()}${isDecimal ? '' : 'i'}B`;
}

function autoScaledSize(bytes: number, { unit, isLong }: SizeStyle): string {
  const isDecimal = unit === unit.toUpperCase();
  const step = isDecimal ? 1000 : 1024;
  let exponent = 0;
  while (exponent < LETTERS.length - 1 && bytes >= step ** (exponent + 1)) exponent++;
  const value = bytes / step ** exponent;
  const isRoundedUp = exponent > 0 && Math.floor(value * 100) !== Math.round(value * 100);
  const small = LETTERS.charAt(exponent);
  const letter = isDecimal ? small.toUpperCase() : small;
  const mark = isRoundedUp && unit.toLowerCase() === 'r' ? '<' : '';
  return `${mark}${value.toFixed(exponent === 0 ? 0 : 2)}${isLong ? longSuffix(letter) : letter}`;
}

/** Formats a size: `<118.24g`, `8.00 GiB`. */
export function lvmSize(bytes: number, style: SizeStyle): string {
  const { unit, isLong, hasSuffix = true } = style;
  const one = unitBytes(unit);
  if (one === undefined) return bytes === 0 ? `0${isLong ? '   ' : ' '}` : autoScaledSize(bytes, style);
  const isWhole = /^[bs]$/i.test(unit);
  const letter = isWhole ? unit.toUpperCase() : unit;
  const suffix = hasSuffix ? (isLong ? longSuffix(letter) : letter) : '';
  return `${bytes === 0 ? '0' : (bytes / one).toFixed(isWhole ? 0 : 2)}${suffix}`;
}
