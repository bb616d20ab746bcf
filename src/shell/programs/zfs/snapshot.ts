/** `zfs snapshot`, `rollback`, `bookmark`. */
import { subtree } from '#simulator/zfs/dataset/lookup.ts';
import { addBookmark, rollBack, takeSnapshots } from '#simulator/zfs/dataset/snapshot.ts';
import { datasetNameProblem } from '#simulator/zfs/names.ts';
import { refusalText, snapshotRefusalText } from '#simulator/zfs/texts/dataset-refusal.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import { logHistory } from '../openzfs/history.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { nameProblemText } from '../openzfs/name-text.ts';
import {
  FILESYSTEM_OR_VOLUME,
  findDatasetOrReport,
  lookUpDataset,
  openDatasetOrExit,
} from './open-dataset.ts';
import { type Assignments, assignTo } from './property-arguments.ts';

function snapshot(call: Invocation): number {
  const props: Assignments = new Map();
  const given = call.options({ o: assignTo(call, props) });
  if (given.operands.length === 0) call.usage('missing snapshot argument');
  for (const name of given.operands) {
    const at = name.indexOf('@');
    if (at < 0 || findDatasetOrReport(call, name.slice(0, at), FILESYSTEM_OR_VOLUME) === undefined)
      call.usage();
  }
  const names = [...new Set(given.operands.flatMap((name) => snapshotNames(call, name, given.has('r'))))];
  if (new Set(names.map((name) => name.split('@')[0])).size < names.length)
    call.fail('cannot create snapshots : multiple snapshots of same fs not allowed');
  return take(call, names, given.operands.length === 1 && !given.has('r'), Object.fromEntries(props));
}

/** The snapshot's name and, with `-r`, the same snapshot name for every descendant dataset. */
function snapshotNames(call: Invocation, name: string, isRecursive: boolean): readonly string[] {
  const problem = datasetNameProblem(name, ['snapshot']);
  if (problem) call.fail(`cannot create snapshot '${name}': ${nameProblemText(problem, 'dataset')}`);
  const [dataset = '', short = ''] = name.split('@');
  const found = lookUpDataset(call, dataset);
  if (!isRecursive || !found) return [name];
  return subtree(found.pool, dataset).map((each) => `${each}@${short}`);
}

/** Takes all snapshots in one transaction group. */
function take(
  call: Invocation,
  names: readonly string[],
  isSingle: boolean,
  properties: Readonly<Record<string, string>>,
): number {
  const pool = lookUpDataset(call, names[0]?.split('@')[0] ?? '')?.pool;
  if (!pool) return 1;
  const result = takeSnapshots(call.ctx, call.host, pool, names, properties);
  if (!result.ok) call.fail(snapshotRefusalText((isSingle ? names[0] : result.name) ?? '', result.refusal));
  logHistory(call, pool);
  return 0;
}

export const snapshotCommand: Subcommand = {
  name: 'snapshot',
  aliases: ['snap'],
  synopsis: ['snapshot [-r] [-o property=value] ... <filesystem|volume>@<snap> ...'],
  options: { short: 'ro:' },
  operands: ['dataset'],
  run: (call) => syncProgram(() => snapshot(call)),
};

function rollback(call: Invocation): number {
  const given = call.options();
  const [name, ...more] = given.operands;
  if (name === undefined) call.usage('missing dataset argument');
  if (more.length > 0) call.usage('too many arguments');
  const { pool } = openDatasetOrExit(call, name, ['snapshot']);
  const result = rollBack(call.ctx, call.host, pool, name, given.has('r') || given.has('R'));
  if (!result.ok) {
    const { refusal } = result;
    if (refusal.rule === 'rollback.newer') {
      call.err(`cannot rollback to '${name}': more recent snapshots or bookmarks exist`);
      call.err("use '-r' to force deletion of the following snapshots and bookmarks:");
      for (const newer of refusal.names) call.err(newer);
      call.end(1);
    }
    if (refusal.rule === 'rollback.clones') {
      call.err(`cannot rollback to '${name}': clones of previous snapshots exist`);
      call.err("use '-R' to force deletion of the following clones and dependents:");
      for (const clone of refusal.names) call.err(clone);
      call.end(1);
    }
    if (refusal.rule === 'dataset.busy' && refusal.name.includes('@'))
      call.fail(`cannot destroy '${refusal.name}': ${refusalText(refusal)}`);
    call.fail(`cannot rollback '${name.split('@')[0]}': ${refusalText(refusal)}`);
  }
  logHistory(call, pool);
  return 0;
}

export const rollbackCommand: Subcommand = {
  name: 'rollback',
  synopsis: ['rollback [-rRf] <snapshot>'],
  options: { short: 'rRf' },
  operands: ['snapshot'],
  run: (call) => syncProgram(() => rollback(call)),
};

/** Completes both names. Either may omit the dataset, which is then taken from the other. */
function fullNames(call: Invocation, source: string, bookmark: string): readonly [string, string] {
  const isShort = (name: string) => /^[@#]/.test(name);
  const datasetOf = (name: string) => name.split(/[@#]/, 1)[0] ?? '';
  if (isShort(source) && bookmark.startsWith('#')) {
    call.process.err('either source or bookmark must be specified as full dataset paths');
    call.usage();
  }
  if (isShort(source)) return [datasetOf(bookmark) + source, bookmark];
  return bookmark.startsWith('#') ? [source, datasetOf(source) + bookmark] : [source, bookmark];
}

function bookmark(call: Invocation): number {
  const [source, name] = call.options().operands;
  if (source === undefined) call.usage('missing source argument');
  if (name === undefined) call.usage('missing bookmark argument');
  if (!/[@#]/.test(source)) call.usage(`invalid source name '${source}': must contain a '@' or '#'`);
  if (!name.includes('#')) call.usage(`invalid bookmark name '${name}': must contain a '#'`);
  const [from, to] = fullNames(call, source, name);
  const type = /[@#]/.exec(from)?.[0] === '@' ? 'snapshot' : 'bookmark';
  const found = findDatasetOrReport(call, from, [type]);
  if (found === undefined) call.usage();
  const result = addBookmark(call.ctx, call.host, found.pool, from, to.split('#')[1] ?? '');
  if (!result.ok) call.fail(`cannot create bookmark '${to}': ${refusalText(result.refusal)}`);
  logHistory(call, found.pool);
  return 0;
}

export const bookmarkCommand: Subcommand = {
  name: 'bookmark',
  synopsis: ['bookmark <snapshot|bookmark> <newbookmark>'],
  options: { short: '' },
  operands: ['snapshot', 'dataset'],
  run: (call) => syncProgram(() => bookmark(call)),
};
