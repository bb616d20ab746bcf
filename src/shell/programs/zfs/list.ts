/** `zfs list`. */
import type { DatasetHandle } from '#simulator/zfs/views/dataset-handle.ts';
import { syncProgram } from '../../sync-program.ts';
import { type Column, fitColumns, listHeading, listRow, nativeColumn } from '../openzfs/columns.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import type { Invocation, ParsedArgs } from '../openzfs/invocation.ts';
import { jsonText, outputVersion } from '../openzfs/json.ts';
import { jsonProperty } from '../openzfs/property-json.ts';
import { valueText } from '../openzfs/value-text.ts';
import { jsonDataset } from './dataset-json.ts';
import { walkDatasets } from './dataset-walk.ts';
import { DATASETS, FILESYSTEM_OR_VOLUME } from './open-dataset.ts';
import { allColumns, columnOf, columnValue, readColumns } from './property-columns.ts';
import { type SortKey, sortDatasets } from './sort.ts';
import { checkDepth, JSON_OPTIONS, readTypes, readWalk } from './walk-options.ts';

/** The columns shown without `-o`. */
const DEFAULT_COLUMNS = 'name,used,available,referenced,mountpoint';

function checkSortKey(call: Invocation, name: string): void {
  if (columnOf(name) === undefined) call.usage(`invalid property '${name}'`);
}

function readOptions(call: Invocation): ParsedArgs {
  const given = call.options({
    d: (value) => checkDepth(call, value),
    s: (value) => checkSortKey(call, value),
    S: (value) => checkSortKey(call, value),
    t: (value) => {
      readTypes(call, value);
    },
  });
  if (given.has('json-int') && !given.has('j')) call.usage("'--json-int' only works with '-j' option");
  return given;
}

function sortKeys({ uses }: ParsedArgs): readonly SortKey[] {
  return uses
    .filter(({ key }) => key === 's' || key === 'S')
    .map(({ key, value }) => ({ property: columnOf(value)?.name ?? value, isReverse: key === 'S' }));
}

function printJson(
  call: Invocation,
  found: readonly DatasetHandle[],
  columns: readonly Column[],
  asNumber: boolean,
): void {
  const datasets = found.map((named) => {
    const properties = columns
      .filter(({ name }) => name !== 'name')
      .map((column) => {
        const shown = columnValue(named, column, call);
        const value = shown ? valueText(call, shown.value, asNumber) : '-';
        const source = shown?.source ?? { kind: 'none' as const };
        return [column.name, jsonProperty({ value, source }, asNumber)] as const;
      });
    return [named.name, jsonDataset(named, properties, asNumber)] as const;
  });
  call.out(jsonText({ ...outputVersion('zfs list'), datasets: Object.fromEntries(datasets) }));
}

function printTable(
  call: Invocation,
  given: ParsedArgs,
  found: readonly DatasetHandle[],
  columns: readonly Column[],
): void {
  const isLiteral = given.has('p');
  const isScripted = given.has('H');
  const rows = found.map((named) =>
    columns.map((column) => {
      const shown = columnValue(named, column, call);
      return shown ? valueText(call, shown.value, isLiteral) : '-';
    }),
  );
  const grown = fitColumns(columns, rows, isLiteral);
  if (!isScripted) call.out(listHeading(grown));
  for (const row of rows) call.out(listRow(grown, row, isScripted));
}

function listDatasets(call: Invocation): number {
  const given = readOptions(call);
  const list = given.value('o') ?? DEFAULT_COLUMNS;
  const typeList = given.value('t');
  const untyped = list === 'space' ? FILESYSTEM_OR_VOLUME : DATASETS;
  const types = typeList === undefined ? untyped : readTypes(call, typeList);
  const name = nativeColumn({ name: 'name', header: 'NAME', type: 'text' });
  const columns = readColumns(call, list) ?? [name, ...allColumns()];
  const walk = readWalk(given, types, given.operands.length > 0);
  const asksPoolForSnapshots = typeList === undefined;
  const { found, areAllThere } = walkDatasets(call, given.operands, { ...walk, asksPoolForSnapshots });
  const rows = sortDatasets(found, sortKeys(given));
  if (given.has('j')) {
    if (areAllThere) printJson(call, rows, columns, given.has('json-int'));
  } else if (rows.length > 0) printTable(call, given, rows, columns);
  if (areAllThere && rows.length === 0 && !given.has('H')) call.err('no datasets available');
  return areAllThere ? 0 : 1;
}

export const listCommand: Subcommand = {
  name: 'list',
  synopsis: [
    'list [-Hp] [-j [--json-int]] [-r|-d max] [-o property[,...]] [-s property]...',
    '    [-S property]... [-t type[,...]] [filesystem|volume|snapshot] ...',
  ],
  options: { short: 'jHS:d:o:prs:t:', long: JSON_OPTIONS },
  operands: ['dataset'],
  run: (call) => syncProgram(() => listDatasets(call)),
};
