/** Prints the tables of `systemctl list-units` and `list-unit-files`. */
import { matchesGlob } from '../../language/patterns.ts';
import type { Process } from '../../types.ts';
import { hasSystemd, statusDot } from './systemctl-status.ts';
import { PRESET, templateOf } from './unit-files.ts';
import { allUnits, type UnitView } from './unit-view.ts';

export interface ListFilter {
  readonly types: readonly string[];
  readonly states: readonly string[];
  readonly patterns: readonly string[];
  readonly isAll: boolean;
  readonly hasLegend: boolean;
}

function matchesName(view: UnitView, patterns: readonly string[]): boolean {
  return patterns.length === 0 || patterns.some((pattern) => globMatches(pattern, view));
}

/** Matches a glob pattern against a unit's name, with or without its suffix. */
export function globMatches(pattern: string, view: UnitView): boolean {
  return matchesGlob(pattern, view.id) || matchesGlob(pattern, view.unit);
}

function matchesState(view: UnitView, filter: ListFilter): boolean {
  if (filter.states.length === 0) return filter.isAll || view.state.active !== 'inactive';
  return [view.state.active, view.sub, view.file].some((state) => filter.states.includes(state));
}

/** Units a list command shows. */
function selectUnits(process: Process, filter: ListFilter): readonly UnitView[] {
  if (filter.types.length > 0 && !filter.types.includes('service')) return [];
  return allUnits(process.ctx.world, process.host).filter(
    (view) => matchesName(view, filter.patterns) && matchesState(view, filter),
  );
}

const LEGEND = `
Legend: LOAD   → Reflects whether the unit definition was properly loaded.
        ACTIVE → The high-level unit activation state, i.e. generalization of SUB.
        SUB    → The low-level unit activation state, values depend on unit type.
`;

function padded(rows: readonly (readonly string[])[], columns: number): string {
  const widths = [...Array(columns).keys()].map((column) =>
    rows.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), 0),
  );
  return rows.map((row) => `${row.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join(' ')}\n`).join('');
}

function footer(count: number, filter: ListFilter): string {
  const legend = count > 0 ? LEGEND : '';
  const listed = `${count} loaded units listed.`;
  if (filter.states.length > 0) return `${legend}\n${listed}\n`;
  const hint = filter.isAll ? '' : ' Pass --all to see loaded but inactive units, too.';
  return `${legend}\n${listed}${hint}\nTo show all installed unit files use 'systemctl list-unit-files'.\n`;
}

/** `systemctl list-units`. */
export function listUnits(process: Process, filter: ListFilter): number {
  const units = selectUnits(process, filter);
  const rows = units.map((view) => [
    view.state.active === 'failed' ? statusDot(view).replace('×', '●') : ' ',
    view.id,
    view.file === 'masked' ? 'masked' : 'loaded',
    view.state.active,
    view.sub,
    view.state.description,
  ]);
  const heading = [' ', 'UNIT', 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION'];
  const table = padded(filter.hasLegend ? [heading, ...rows] : rows, 5);
  process.out(filter.hasLegend ? table + footer(units.length, filter) : table);
  return 0;
}

/** The instances of a template have no files of their own. */
function fileRow({ id, unit, file }: UnitView): readonly string[] {
  const template = templateOf(unit);
  if (template !== unit) return [`${template}.service`, 'indirect', PRESET];
  return [id, file, file === 'static' ? '-' : PRESET];
}

/** `systemctl list-unit-files`. Returns 1 if no file matches. */
export function listUnitFiles(process: Process, filter: ListFilter): number {
  const units = selectUnits(process, { ...filter, states: [], isAll: true });
  const rows = [...new Map(units.map(fileRow).map((row) => [row[0], row])).values()].filter(
    ([, state = '']) => filter.states.length === 0 || filter.states.includes(state),
  );
  const heading = ['UNIT FILE', 'STATE', hasSystemd(process, '252') ? 'PRESET' : 'VENDOR PRESET'];
  const table = padded(filter.hasLegend ? [heading, ...rows] : rows, 3);
  process.out(filter.hasLegend ? `${table}\n${rows.length} unit files listed.\n` : table);
  return rows.length === 0 ? 1 : 0;
}
