/** `zfs mount`, `unmount`, `share`, `unshare`. */
import { propertyValue } from '#simulator/zfs/dataset/effective.ts';
import { mountBelow, mountDataset, unmountDataset } from '#simulator/zfs/dataset/mount.ts';
import { mountsOf } from '#simulator/zfs/dataset/mounts.ts';
import { importedPools } from '#simulator/zfs/pool-state.ts';
import { refusalText } from '#simulator/zfs/texts/dataset-refusal.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { ProgramRun } from '../../types.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import type { Invocation, ParsedArgs } from '../openzfs/invocation.ts';
import { busyMountCheck } from './busy.ts';
import { loadKeysBelow, loadOneKey } from './load-key.ts';
import { findDatasetOrReport, openDatasetOrExit } from './open-dataset.ts';

const PROTOCOLS = ['nfs', 'smb'];

/** Checks the operands of `share -a` and `unshare -a`, which accept only a protocol. */
function checkProtocol(call: Invocation, operands: readonly string[]): void {
  const [protocol, ...more] = operands;
  if (protocol !== undefined && !PROTOCOLS.includes(protocol)) {
    call.usage(`share type must be one of: ${PROTOCOLS.join(', ')}`);
  }
  if (more.length > 0) call.usage('too many arguments');
}

function* mountFrom(call: Invocation, given: ParsedArgs, pool: Pool, name: string): ProgramRun {
  const keys = given.has('l') ? yield* loadKeysBelow(call, pool, name) : undefined;
  mountBelow(call.ctx, call.host, pool, name);
  return keys && keys.loaded < keys.tried ? 1 : 0;
}

function* mountSeveral(call: Invocation, given: ParsedArgs): ProgramRun {
  const { operands } = given;
  if (operands.length > 0 && given.has('a')) call.usage('too many arguments');
  if (operands.length === 0 && given.has('R')) call.usage('no dataset provided');
  let exitCode = 0;
  for (const name of operands) {
    const found = findDatasetOrReport(call, name, ['filesystem']);
    if (found === undefined) call.usage();
    exitCode = Math.max(exitCode, yield* mountFrom(call, given, found.pool, name));
  }
  if (given.has('a')) {
    for (const pool of importedPools(call.ctx.world, call.host))
      if (!pool.isSuspended) exitCode = Math.max(exitCode, yield* mountFrom(call, given, pool, pool.name));
  }
  return exitCode;
}

/** Width of the name column before the mount points. */
const NAME_WIDTH = 30;

function listMounts(call: Invocation): number {
  for (const { dataset, mountpoint } of mountsOf(call.ctx.world, call.host)) {
    call.out(`${dataset.padEnd(NAME_WIDTH)}  ${mountpoint}\n`);
  }
  return 0;
}

function* mount(call: Invocation): ProgramRun {
  const given = call.options({
    o: (value) => {
      if (value === '') call.usage('empty mount options (-o) specified');
    },
  });
  const [name, ...more] = given.operands;
  if (given.has('j') && name !== undefined) call.usage('too many arguments');
  if (given.has('o') && (name !== undefined || given.has('a'))) throw new NotSimulated('mount -o');
  if (given.has('a') || given.has('R')) return yield* mountSeveral(call, given);
  if (name === undefined) {
    if (given.has('o')) call.usage('missing filesystem argument (specify -a for all)');
    return listMounts(call);
  }
  if (more.length > 0) call.usage('too many arguments');
  const named = openDatasetOrExit(call, name, ['filesystem']);
  const { pool, dataset } = named;
  const asksForKey = given.has('l') && dataset.encryption?.isLoaded === false;
  if (asksForKey && !(yield* loadOneKey(call, named, { isTest: false }))) return 1;
  const result = mountDataset(call.ctx, call.host, pool, name);
  if (!result.ok) call.fail(`cannot mount '${name}': ${refusalText(result.refusal)}`);
  return 0;
}

export const mountCommand: Subcommand = {
  name: 'mount',
  synopsis: ['mount [-j]', 'mount [-flvO] [-o opts] <-a|-R filesystem|filesystem>'],
  options: { short: 'ajRlvo:Of', long: [{ name: 'json', key: 'j' }], reportsMissingValue: true },
  operands: ['filesystem'],
  run: mount,
};

/** Throws `NotSimulated` if `sharenfs` or `sharesmb` is enabled on the dataset. */
function rejectShared(pool: Pool, name: string): void {
  if (pool.content.datasets[name]?.type !== 'filesystem') return;
  if (['sharenfs', 'sharesmb'].some((property) => propertyValue(pool, name, property) !== 'off'))
    throw new NotSimulated('share over NFS or SMB');
}

function share(call: Invocation): number {
  const given = call.options();
  const [name, ...more] = given.operands;
  if (given.has('a')) {
    checkProtocol(call, given.operands);
    for (const { pool, dataset } of mountsOf(call.ctx.world, call.host)) rejectShared(pool, dataset);
    return 0;
  }
  if (name === undefined) call.usage('missing filesystem argument (specify -a for all)');
  if (more.length > 0) call.usage('too many arguments');
  rejectShared(openDatasetOrExit(call, name, ['filesystem']).pool, name);
  call.fail(`cannot share '${name}': legacy share\nto share this filesystem set sharenfs property on`);
}

export const shareCommand: Subcommand = {
  name: 'share',
  synopsis: ['share [-l] <-a [nfs|smb] | filesystem>'],
  options: { short: 'al' },
  operands: ['filesystem'],
  run: (call) => syncProgram(() => share(call)),
};

/** Checks and returns the single operand: a file system's name or mount point. */
function oneFilesystem(call: Invocation, operands: readonly string[]): string {
  const [name, ...more] = operands;
  if (name === undefined) call.usage('missing filesystem argument');
  if (more.length > 0) call.usage('too many arguments');
  if (!name.startsWith('/')) openDatasetOrExit(call, name, ['filesystem']);
  return name;
}

function unmountOne(call: Invocation, typed: string): number {
  const name = typed.startsWith('/') ? datasetAt(call, typed) : typed;
  const { pool } = openDatasetOrExit(call, name, ['filesystem']);
  const result = unmountDataset(call.ctx, call.host, pool, name, busyMountCheck(call), false);
  if (result.ok) return 0;
  const { refusal } = result;
  const what = refusal.rule === 'mount.busy' ? refusal.mountpoint : name;
  return call.fail(`cannot unmount '${what}': ${refusalText(refusal)}`);
}

function datasetAt(call: Invocation, path: string): string {
  const mount = mountsOf(call.ctx.world, call.host).find(({ mountpoint }) => mountpoint === path);
  if (mount) return mount.dataset;
  call.err(`cannot open '${path}': No such file or directory`);
  call.process.err(`warning: ${path} not in/proc/self/mounts\n`);
  return call.fail(`${path}: No such file or directory`);
}

function unmount(call: Invocation): number {
  const given = call.options();
  if (given.has('u')) throw new NotSimulated('unmount -u');
  if (given.has('a')) {
    if (given.operands.length > 0) call.usage('too many arguments');
    let exitCode = 0;
    for (const { pool, dataset, mountpoint } of mountsOf(call.ctx.world, call.host).toReversed()) {
      const result = unmountDataset(call.ctx, call.host, pool, dataset, busyMountCheck(call), false);
      if (result.ok) continue;
      call.err(`cannot unmount '${mountpoint}': ${refusalText(result.refusal)}`);
      exitCode = 1;
    }
    return exitCode;
  }
  return unmountOne(call, oneFilesystem(call, given.operands));
}

export const unmountCommand: Subcommand = {
  name: 'unmount',
  aliases: ['umount'],
  synopsis: ['unmount [-fu] <-a | filesystem|mountpoint>'],
  options: { short: 'afu' },
  operands: ['filesystem'],
  run: (call) => syncProgram(() => unmount(call)),
};

function unshare(call: Invocation): number {
  const given = call.options();
  if (given.has('a')) checkProtocol(call, given.operands);
  else oneFilesystem(call, given.operands);
  return 0;
}

export const unshareCommand: Subcommand = {
  name: 'unshare',
  synopsis: ['unshare <-a [nfs|smb] | filesystem|mountpoint>'],
  options: { short: 'a', reportsMissingValue: true },
  operands: ['filesystem'],
  run: (call) => syncProgram(() => unshare(call)),
};
