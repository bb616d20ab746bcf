/** Formats byte sizes for the reader's language. */
import { formatNumber, significant } from '#availability/notation/format-number.ts';
import { type Lang, noBreakSpace } from '#i18n/language.ts';

const BINARY = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB'] as const;
const DECIMAL = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB'] as const;
/** With four digits, `7.213 TiB` could be read as thousands. */
const DIGITS = 3;
/** From here on, a number would be rounded to a thousand, so it takes the next unit. */
const NEXT_UNIT_FROM = 999.5;

/** Rounds an exact tie to the even digit, as ZFS does, so that 7.125 TiB reads 7.12 beside its `7.12T`. */
function roundTie(value: number, digits: number): number {
  const factor = 10 ** (digits - 1 - Math.floor(Math.log10(value)));
  return (value * factor) % 2 === 0.5 ? Math.floor(value * factor) / factor : value;
}

function scaled(bytes: number, lang: Lang, step: number, units: readonly string[], digits = DIGITS): string {
  let power = 0;
  while (power < units.length - 1 && Math.abs(bytes) / step ** power >= NEXT_UNIT_FROM) power++;
  return `${formatNumber(roundTie(bytes / step ** power, digits), lang, significant(digits))}${noBreakSpace}${units[power]}`;
}

/** Binary units, as ZFS uses them: `14.4 TiB`, `16 KiB`. */
export function binaryText(bytes: number, lang: Lang): string {
  return scaled(bytes, lang, 1024, BINARY);
}

/** Decimal units, as disk vendors use them: `15.9 TB`. */
export function decimalText(bytes: number, lang: Lang, digits?: number): string {
  return scaled(bytes, lang, 1000, DECIMAL, digits);
}
