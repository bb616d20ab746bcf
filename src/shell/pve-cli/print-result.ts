/** Prints API results according to the output format options that all Proxmox VE tools share. */
import { bytesText, durationText } from '#simulator/os/format.ts';
import {
  type ApiObject,
  type ApiValue,
  isObject,
  type Properties,
  type Property,
  type ResponseSchema,
} from '../api/schema.ts';
import type { Process } from '../types.ts';
import type { Parameters } from './declaration.ts';
import { compactJson, prettyJson } from './perl-json.ts';
import { fractionText, timestampText } from './renderers.ts';
import { formatTable } from './table.ts';
import { yamlText } from './yaml.ts';

/** The table layout of a list. For an object, `columns` selects the properties. */
interface ListLayout {
  /** The columns to show, in order. Defaults to all. */
  readonly columns?: readonly string[];
  /** The sort column. Defaults to the first. */
  readonly sortBy?: string;
}

interface Printer {
  readonly process: Process;
  readonly options: Parameters['text'];
}

function isUtf8({ env }: Process): boolean {
  const locale = env.LC_ALL || env.LC_CTYPE || env.LANG || 'C';
  return /utf-?8/i.test(locale);
}

function rendered({ process }: Printer, value: number, renderer: Property['renderer']): string {
  switch (renderer) {
    case 'bytes':
      return bytesText(value);
    case 'duration':
      return durationText(value);
    case 'fraction':
      return fractionText(value);
    case 'timestamp':
      return timestampText(process.ctx.world, process.host, value);
    case 'utc-timestamp':
      return new Date(value * 1000).toISOString().slice(0, 19).replace('T', ' ');
    case undefined:
      return String(value);
  }
}

function cellText(printer: Printer, value: ApiValue, property: Property | undefined): string {
  if (value === undefined || value === null) return '';
  if (typeof value === 'object') return compactJson(value);
  const isHumanReadable = printer.options['human-readable'] !== '0';
  if (typeof value === 'number' && isHumanReadable) return rendered(printer, value, property?.renderer);
  return String(value);
}

/** Returns the default columns: required properties first, then optional ones, each sorted by name. */
function columnsOf(properties: Properties, rows: readonly ApiObject[]): string[] {
  const names = Object.keys(properties).sort();
  if (names.length === 0) return [...new Set(rows.flatMap((row) => Object.keys(row)))].sort();
  const isOptional = (name: string) => properties[name]?.isOptional === true;
  return [...names.filter((name) => !isOptional(name)), ...names.filter(isOptional)];
}

/** Compares two cells of the sort column. Missing values come first. */
function compare(a: ApiValue, b: ApiValue): number {
  if (a === undefined || b === undefined) return Number(b === undefined) - Number(a === undefined);
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  return String(a) < String(b) ? -1 : Number(String(a) > String(b));
}

function printRows(
  printer: Printer,
  properties: Properties,
  rows: readonly ApiObject[],
  { columns: names = columnsOf(properties, rows), sortBy = names[0] ?? '' }: ListLayout,
): void {
  const columns = names.map((name) => {
    const { type, title = name } = properties[name] ?? { type: 'string' };
    return { title, isNumber: type === 'integer' || type === 'number' };
  });
  const cells = rows
    .toSorted((a, b) => compare(a[sortBy], b[sortBy]))
    .map((row) => names.map((name) => cellText(printer, row[name], properties[name])));
  const { process, options } = printer;
  const limits = process.isTty ? { width: process.columns } : {};
  const style = { hasBorder: options.noborder !== '1', hasHeader: options.noheader !== '1' };
  process.out(formatTable(columns, cells, { ...style, isUtf8: isUtf8(process), ...limits }));
}

/** Prints an object as a key/value table, with one row per defined property. */
function printObject(
  printer: Printer,
  properties: Properties,
  object: ApiObject,
  { columns }: ListLayout,
): void {
  const rows = (columns ?? columnsOf(properties, [object]))
    .filter((key) => object[key] !== undefined)
    .map((key) => ({ key, value: cellText(printer, object[key], properties[key]) }));
  printRows(printer, {}, rows, { columns: ['key', 'value'], ...(columns ? { sortBy: '' } : {}) });
}

function printText(printer: Printer, returns: ResponseSchema, data: ApiValue, layout: ListLayout) {
  if (returns.kind === 'list' && Array.isArray(data))
    printRows(printer, returns.properties, data.filter(isObject), layout);
  else if (returns.kind === 'object' && isObject(data))
    printObject(printer, returns.properties, data, layout);
  else printer.process.out(`${cellText(printer, data, undefined)}\n`);
}

/** Prints an API result and returns exit status 0. */
export function printResult(
  process: Process,
  { text: options }: Parameters,
  returns: ResponseSchema,
  data: ApiValue,
  layout: ListLayout = {},
): number {
  if (options.quiet === '1') return 0;
  switch (options['output-format'] ?? 'text') {
    case 'json':
      process.out(`${compactJson(data)}\n`);
      break;
    case 'json-pretty':
      process.out(prettyJson(data));
      break;
    case 'yaml':
      process.out(yamlText(data));
      break;
    default:
      printText({ process, options }, returns, data, layout);
  }
  return 0;
}
