/** `zfs destroy`. */
import {
  type DestroyScope,
  destroyBookmark,
  destroyDataset,
  destroyRefusal,
  destroySnapshots,
  destroyTargets,
} from '#simulator/zfs/dataset/destroy.ts';
import { subtree } from '#simulator/zfs/dataset/lookup.ts';
import { reclaimedBytes } from '#simulator/zfs/dataset/reclaim.ts';
import type { DatasetRefusal } from '#simulator/zfs/dataset/refusal.ts';
import { destroyRefusalText } from '#simulator/zfs/texts/dataset-refusal.ts';
import { nicebytes } from '#simulator/zfs/texts/nicenum.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import type { DatasetHandle } from '#simulator/zfs/views/dataset-handle.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import { logHistory } from '../openzfs/history.ts';
import type { Invocation, ParsedArgs } from '../openzfs/invocation.ts';
import { busyMountCheck, datasetsUsedByGuests } from './busy.ts';
import { DATASETS, FILESYSTEM_OR_VOLUME, lookUpDataset, openDatasetOrExit } from './open-dataset.ts';

/** The exit status that results from `return (-1)` in C. */
const FAILED = 255;

function destroyOneBookmark(call: Invocation, given: ParsedArgs, name: string): number {
  if (given.has('n')) call.fail('dryrun is not supported with bookmark', FAILED);
  if (given.has('d')) call.fail('defer destroy is not supported with bookmark', FAILED);
  if (given.has('r') || given.has('R')) call.fail('recursive is not supported with bookmark', FAILED);
  const found = lookUpDataset(call, name);
  if (found === undefined) call.fail(`bookmark '${name}' does not exist.`);
  destroyBookmark(call.ctx, call.host, found.pool, name);
  logHistory(call, found.pool);
  return 0;
}

/** Expands one item of a snapshot list (`a`, the range `a%c`, or `%`) to a dataset's snapshot names. */
function expandSnapshotRange({ dataset }: DatasetHandle, part: string): readonly string[] {
  const names = dataset.snapshots.map(({ name }) => name);
  if (!part.includes('%')) return names.filter((name) => name === part);
  const [first = '', last = ''] = part.split('%');
  const from = first === '' ? 0 : names.indexOf(first);
  const to = last === '' ? names.length - 1 : names.indexOf(last);
  return from < 0 || to < 0 ? [] : names.slice(from, to + 1);
}

/** Expands the list after `@` to full snapshot names. With `-r`, includes descendant datasets. */
function listedSnapshots(call: Invocation, name: string, isRecursive: boolean): readonly string[] {
  const at = name.indexOf('@');
  const root = openDatasetOrExit(call, name.slice(0, at), FILESYSTEM_OR_VOLUME);
  const datasets = isRecursive ? subtree(root.pool, root.name) : [root.name];
  return datasets.flatMap((each) => {
    const found = lookUpDataset(call, each);
    if (!found) return [];
    const meant = name
      .slice(at + 1)
      .split(',')
      .flatMap((part) => expandSnapshotRange(found, part));
    return meant.map((snapshot) => `${each}@${snapshot}`);
  });
}

function report(
  call: Invocation,
  given: ParsedArgs,
  pool: Pool,
  names: readonly string[],
  isSnapshots: boolean,
): void {
  const isDry = given.has('n');
  if (!given.has('v') && !given.has('p')) return;
  for (const name of names) {
    call.out(given.has('p') ? `destroy\t${name}\n` : `${isDry ? 'would' : 'will'} destroy ${name}\n`);
  }
  if (!isSnapshots) return;
  const bytes = reclaimedBytes(pool, names);
  call.out(
    given.has('p') ? `reclaim\t${bytes}\n` : `${isDry ? 'would' : 'will'} reclaim ${nicebytes(bytes)}\n`,
  );
}

function failWith(call: Invocation, what: string, refusal: DatasetRefusal, type: string): never {
  const listed = (reason: string, option: string, names: readonly string[]): never => {
    call.err(`cannot destroy '${what}': ${type} has ${reason}`);
    call.err(`use '${option}' to destroy the following datasets:`);
    for (const name of names) call.err(name);
    return call.end(1);
  };
  if (refusal.rule === 'destroy.children') return listed('children', '-r', refusal.names);
  if (refusal.rule === 'destroy.clones') return listed('dependent clones', '-R', refusal.names);
  if (refusal.rule === 'dataset.is-pool') {
    call.err(`cannot destroy '${what}': operation does not apply to pools`);
    call.err(`use 'zfs destroy -r ${what}' to destroy all datasets in the pool`);
    return call.fail(`use 'zpool destroy ${what}' to destroy the pool itself`);
  }
  if (refusal.rule === 'mount.busy') {
    return call.fail(`cannot unmount '${refusal.mountpoint}': pool or dataset is busy`);
  }
  return call.fail(destroyRefusalText(what, refusal));
}

function destroyListed(call: Invocation, given: ParsedArgs, name: string): number {
  const { pool } = openDatasetOrExit(call, name.slice(0, name.indexOf('@')), FILESYSTEM_OR_VOLUME);
  const names = listedSnapshots(call, name, given.has('r') || given.has('R'));
  if (names.length === 0) call.fail('could not find any snapshots to destroy; check snapshot names.');
  report(call, given, pool, names, true);
  if (given.has('n')) return 0;
  const result = destroySnapshots(call.ctx, call.host, pool, names, {
    isDeferred: given.has('d'),
    withClones: given.has('R'),
  });
  if (!result.ok) failWith(call, names[0] ?? name, result.refusal, 'snapshot');
  logHistory(call, pool);
  return 0;
}

function destroy(call: Invocation): number {
  const given = call.options();
  const [name, ...more] = given.operands;
  if (name === undefined) call.usage('missing dataset argument');
  if (more.length > 0) call.usage('too many arguments');
  if (name.includes('@')) return destroyListed(call, given, name);
  if (name.includes('#')) return destroyOneBookmark(call, given, name);
  const { pool, type } = openDatasetOrExit(call, name, given.has('d') ? ['snapshot'] : DATASETS);
  const reach: DestroyScope = given.has('R') ? 'clones' : given.has('r') ? 'children' : 'alone';
  const refusal = destroyRefusal(call.ctx, call.host, pool, name, reach);
  if (refusal) failWith(call, name, refusal.refusal, type);
  const doomed = destroyTargets(pool, name, reach);
  report(call, given, pool, doomed, false);
  if (given.has('n')) return 0;
  const open = datasetsUsedByGuests(call).find((dataset) => doomed.includes(dataset));
  if (open) call.fail(`cannot destroy '${open}': dataset is busy`);
  const result = destroyDataset(call.ctx, call.host, pool, name, reach, busyMountCheck(call));
  if (!result.ok) failWith(call, name, result.refusal, type);
  logHistory(call, pool);
  return 0;
}

export const destroyCommand: Subcommand = {
  name: 'destroy',
  synopsis: [
    'destroy [-fnpRrv] <filesystem|volume>',
    'destroy [-dnpRrv] <filesystem|volume>@<snap>[%<snap>][,...]',
    'destroy <filesystem|volume>#<bookmark>',
  ],
  options: { short: 'vpndfrR' },
  operands: ['dataset'],
  run: (call) => syncProgram(() => destroy(call)),
};
