/** `pvs`, `vgs` and `lvs`: LVM's tabular reports (lvm2 2.03). */

import { rejectIfListed } from '../../not-simulated.ts';
import type { Process, Program } from '../../types.ts';
import { declareOptions, type Options } from '../options.ts';
import { DEFAULT_FIELDS, FIELDS, fieldName, type ReportKind, type ReportRow } from './fields.ts';
import { syncLvmProgram } from './program.ts';
import { EXIT, selectRows, volumeRows } from './selection.ts';
import { DEFAULT_SIZE_STYLE, isUnit, type SizeStyle } from './size.ts';

const OPTIONS = declareOptions(
  '-a/--all',
  '-o/--options=',
  '--noheadings',
  '--units=',
  '--nosuffix',
  '--separator=',
  '--reportformat=',
);

/** Real options that are not simulated, because the reports are too short to need them. */
const UNSIMULATED = declareOptions('-O/--sort=', '-S/--select=', '-v/--verbose', '--segments');

/** Resolves the `-o` field names. Prints an error and returns undefined if one is unknown. */
function fieldsOf(process: Process, kind: ReportKind, options: Options): readonly string[] | undefined {
  let names: readonly string[] = DEFAULT_FIELDS[kind];
  for (const list of options.values('options')) {
    const typed = list.replace(/^\+/, '').split(',');
    const found = typed.map((name) => fieldName(kind, name));
    const unknown = typed.find((_, at) => found[at] === undefined);
    if (unknown !== undefined) {
      rejectIfListed(
        '{lv,pv,vg,seg,pvseg,raid,cache,thin,metadata}_* chunk_size dev_size discards pe_start segtype stripes tags zero',
        unknown,
      );
      process.err(`  Unrecognised field: ${unknown}\n`);
      return undefined;
    }
    const known = found.flatMap((name) => name ?? []);
    names = list.startsWith('+') ? [...names, ...known] : known;
  }
  return names;
}

function styleOf(options: Options): SizeStyle {
  return { unit: options.value('units') ?? DEFAULT_SIZE_STYLE.unit, hasSuffix: !options.has('nosuffix') };
}

/** Output for `--reportformat json`, with LVM's line breaks. */
function jsonText(kind: ReportKind, names: readonly string[], cells: readonly (readonly string[])[]): string {
  const rows = cells.map((row) => {
    const pairs = row.map((cell, at) => `${JSON.stringify(names[at])}:${JSON.stringify(cell)}`);
    return `                  {${pairs.join(', ')}}`;
  });
  const list = `              "${kind}": [\n${rows.join(',\n')}\n              ]\n`;
  const report = `      "report": [\n          {\n${list}          }\n      ]\n`;
  return `  {\n${report}      ,\n      "log": [\n      ]\n  }\n`;
}

/** Formats the table. Every column is padded, including the last. */
function tableText(
  names: readonly string[],
  cells: readonly (readonly string[])[],
  options: Options,
): string {
  const headings = names.map((name) => FIELDS[name]?.heading ?? '');
  const lines = options.has('noheadings') ? cells : [headings, ...cells];
  const separator = options.value('separator');
  if (separator !== undefined) return lines.map((line) => `  ${line.join(separator)}\n`).join('');
  const widths = names.map((name, at) =>
    Math.max(FIELDS[name]?.minWidth ?? 0, ...lines.map((line) => (line[at] ?? '').length)),
  );
  const padded = (line: readonly string[]) =>
    line.map((cell, at) => {
      const isRight = line !== headings && FIELDS[names[at] ?? '']?.isRight;
      return isRight ? cell.padStart(widths[at] ?? 0) : cell.padEnd(widths[at] ?? 0);
    });
  return lines.map((line) => `  ${padded(line).join(' ')}\n`).join('');
}

/** Expands the rows to one per logical volume if any field describes logical volumes. */
function rowsFor(rows: readonly ReportRow[], names: readonly string[]): readonly ReportRow[] {
  const isByVolume = names.some((name) => /^lv_(?!count)|^devices$/.test(name));
  return isByVolume ? rows.flatMap((row) => (row.volume ? [row] : volumeRows(row))) : rows;
}

/** LVM's sort order: physical volumes by device, everything else by group and volume. */
function sortKey(kind: ReportKind, { path, group, volume }: ReportRow): string {
  return `${kind === 'pv' ? path : group.name} ${volume?.name ?? ''}`;
}

function report(process: Process, kind: ReportKind, options: Options): number {
  const names = fieldsOf(process, kind, options);
  if (!names) return EXIT.failed;
  const { rows, exitCode } = selectRows(process, kind, options.operands);
  const style = styleOf(options);
  const cells = rowsFor(rows, names)
    .toSorted((a, b) => (sortKey(kind, a) < sortKey(kind, b) ? -1 : 1))
    .map((row) => names.map((name) => FIELDS[name]?.value(row, style) ?? ''));
  if (options.value('reportformat') === 'json') process.out(jsonText(kind, names, cells));
  else if (cells.length > 0) process.out(tableText(names, cells, options));
  return exitCode;
}

function run(process: Process, name: string, kind: ReportKind, options: Options): number {
  const unsimulated = UNSIMULATED.find((option) => options.has(option.name));
  const units = options.value('units');
  if (unsimulated) process.err(`  ${name}: --${unsimulated.name}: not simulated yet\n`);
  else if (units !== undefined && !isUnit(units)) process.err('  Invalid units specification\n');
  else return report(process, kind, options);
  return EXIT.usage;
}

function program(kind: ReportKind, summary: Program['summary']): Program {
  const name = `${kind}s`;
  return syncLvmProgram(name, summary, [...OPTIONS, ...UNSIMULATED], (process, options) =>
    run(process, name, kind, options),
  );
}

export const pvs = program('pv', {
  de: 'physische LVM-Volumes auflisten',
  en: 'list LVM physical volumes',
});

export const vgs = program('vg', { de: 'LVM-Volume-Groups auflisten', en: 'list LVM volume groups' });

export const lvs = program('lv', { de: 'logische LVM-Volumes auflisten', en: 'list LVM logical volumes' });
