/** Formats byte sizes for the reader's language. */
import { formatNumber, significant } from '../../../availability/notation/format-number.ts';
import { type Lang, noBreakSpace } from '../../../i18n/language.ts';

const BINARY = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB'] as const;
const DECIMAL = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB'] as const;
/** With four digits, `7.213 TiB` could be read as thousands. */
const DIGITS = 3;
/** From here on, a number would be rounded to a thousand, so it takes the next unit. */
const NEXT_UNIT_FROM = 999.5;

function scaled(bytes: number, lang: Lang, step: number, units: readonly string[], digits = DIGITS): string {
  let power = 0;
  while (power < units.length - 1 && Math.abs(bytes) / step ** power >= NEXT_UNIT_FROM) power++;
  return `${formatNumber(bytes / step ** power, lang, significant(digits))}${noBreakSpace}${units[power]}`;
}

/** Binary units, as ZFS uses them: `14.4 TiB`, `16 KiB`. */
export function binaryText(bytes: number, lang: Lang): string {
  return scaled(bytes, lang, 1024, BINARY);
}

/** Decimal units, as disk vendors use them: `15.9 TB`. */
export function decimalText(bytes: number, lang: Lang, digits?: number): string {
  return scaled(bytes, lang, 1000, DECIMAL, digits);
}
