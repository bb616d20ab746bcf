/** Writes a table as CSV, escaped so that a spreadsheet does not turn text cells into formulas, numbers or dates. */
import { LANGUAGES, type Lang, separators } from '#i18n/language.ts';

export type CsvCell = string | number | Date | undefined;

const BYTE_ORDER_MARK = '\ufeff';

/** Matches text that a spreadsheet would run as a formula, including after leading spaces or with full-width signs. */
const FORMULA = /^[\t\r]|^[\s\p{C}]*[=+\-@＝＋－＠]/u;

const MONTHS = new Set(
  LANGUAGES.flatMap((lang) =>
    Array.from({ length: 12 }, (_, month) =>
      new Date(2000, month).toLocaleString(lang, { month: 'long' }).toLowerCase(),
    ).flatMap((name) => [name, name.slice(0, 3), name.slice(0, 4)]),
  ),
);

/** Whether a spreadsheet would convert the text to a number or date: `3/5`, `1.2`, `007`, `1e3`, `Jan 2`. */
function looksLikeValue(text: string): boolean {
  const words = text.toLowerCase().match(/\p{L}+/gu) ?? [];
  return /\d/.test(text) && words.every((word) => word === 'e' || MONTHS.has(word));
}

/** Formats a date in local time as `YYYY-MM-DD hh:mm:ss`, which spreadsheets read in every language. */
function timeText(date: Date): string {
  const two = (parts: readonly number[]) => parts.map((part) => String(part).padStart(2, '0'));
  const day = two([date.getFullYear(), date.getMonth() + 1, date.getDate()]);
  return `${day.join('-')} ${two([date.getHours(), date.getMinutes(), date.getSeconds()]).join(':')}`;
}

const quoted = (text: string) => `"${text.replaceAll('"', '""')}"`;

function fieldOf(cell: CsvCell): string {
  if (cell instanceof Date) return quoted(timeText(cell));
  if (typeof cell !== 'string') return String(cell ?? '');
  return quoted(FORMULA.test(cell) || looksLikeValue(cell) ? `'${cell}` : cell);
}

export function writeCsv(rows: readonly (readonly CsvCell[])[], lang: Lang): string {
  // Where the comma is the decimal mark, spreadsheets expect semicolons.
  const delimiter = separators[lang].decimal === ',' ? ';' : ',';
  const table = rows.map((row) => row.map(fieldOf).join(delimiter)).join('\r\n');
  return `${BYTE_ORDER_MARK}${table}\r\n`;
}
