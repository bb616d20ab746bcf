/** `zfs allow` and `unallow`. */
import {
  allow,
  type Delegation,
  type DelegationRefusal,
  permissionsGrantedOn,
  unallow,
} from '#simulator/zfs/dataset/delegation.ts';
import type { Grantee } from '#simulator/zfs/dataset/delegation-keys.ts';
import { lineage } from '#simulator/zfs/dataset/names.ts';
import { refusalText } from '#simulator/zfs/texts/dataset-refusal.ts';
import type { DatasetHandle } from '#simulator/zfs/views/dataset-handle.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import { logHistory } from '../openzfs/history.ts';
import type { Invocation, ParsedArgs } from '../openzfs/invocation.ts';
import { accountId, accountName } from './accounts.ts';
import { type AllowRequest, parseAllowRequest } from './allow-request.ts';
import { permissionsText } from './allow-text.ts';
import { FILESYSTEM_OR_VOLUME, findDatasetOrReport } from './open-dataset.ts';
import { permissionHelp } from './permissions.ts';

/** The exit status that results from `return (-1)` in C. */
const FAILED = 255;

/** Prints the permissions on this dataset and its ancestors. */
function show(call: Invocation, { name, pool }: DatasetHandle): number {
  for (const datasetName of lineage(name)) {
    const dataset = pool.content.datasets[datasetName];
    const granted = dataset ? permissionsGrantedOn(dataset) : [];
    if (granted.length > 0) call.out(permissionsText(datasetName, granted, (id) => accountName(call, id)));
  }
  return 0;
}

/**
 * Reports an unknown user or group and ends the command. Like upstream, it treats this as a request for help: it
 * prints to standard output and exits with 0.
 */
function reportInvalidName(call: Invocation, isRemoving: boolean, kind: string, name: string): never {
  const help = permissionHelp(call.subcommand.synopsis, isRemoving);
  call.out(`${help}\nzfs: error: invalid ${kind} ${name}\n`);
  return call.end(0);
}

/** Resolves a user or group. An unassigned numeric id is accepted only with `-u` or `-g`. */
function resolveAccount(call: Invocation, given: ParsedArgs, isRemoving: boolean, word: string): Grantee {
  const kind = given.has('g') ? 'group' : 'user';
  const isNumber = /^\d+$/.test(word);
  const isKindExplicit = given.has('u') || given.has('g');
  const isKnown = isNumber ? accountName(call, word) !== undefined : accountId(call, word) !== word;
  if (!isKnown && !(isNumber && isKindExplicit))
    reportInvalidName(call, isRemoving, isKindExplicit ? kind : 'user/group', word);
  return { kind, name: accountId(call, word) };
}

function resolveGrantees(
  call: Invocation,
  given: ParsedArgs,
  isRemoving: boolean,
  request: AllowRequest,
): readonly Grantee[] {
  const { kind, who } = request;
  if (kind === 'set' || kind === 'create' || kind === 'everyone') return [{ kind, name: who }];
  return who
    .split(',')
    .filter(Boolean)
    .map((word) => resolveAccount(call, given, isRemoving, word));
}

function delegationRefusalText(refusal: DelegationRefusal): string {
  return refusal.rule === 'delegate.unknown-permission'
    ? 'operation not applicable to datasets of this type'
    : refusalText(refusal);
}

/** The dataset and, with `-r`, its direct children only. */
function targetDatasets({ name, pool }: DatasetHandle, isRecursive: boolean): readonly string[] {
  if (!isRecursive) return [name];
  const below = Object.keys(pool.content.datasets)
    .filter((other) => other.startsWith(`${name}/`) && !other.includes('/', name.length + 1))
    .sort();
  return [name, ...below];
}

function changePermissions(call: Invocation, isRemoving: boolean): number {
  const given = call.options();
  const request = parseAllowRequest(call, given, isRemoving);
  const named = findDatasetOrReport(call, request.dataset, FILESYSTEM_OR_VOLUME);
  if (!named) call.fail(`Failed to open dataset: ${request.dataset}`, FAILED);
  if (request.kind === undefined) return show(call, named);
  const isEverywhere = !given.has('l') && !given.has('d');
  const delegation: Delegation = {
    who: resolveGrantees(call, given, isRemoving, request),
    permissions: request.permissions?.split(',').filter(Boolean),
    isLocal: isEverywhere || given.has('l'),
    isDescendent: isEverywhere || given.has('d'),
  };
  const act = isRemoving ? unallow : allow;
  for (const datasetName of targetDatasets(named, isRemoving && given.has('r'))) {
    const refusal = act(call.ctx, call.host, named.pool, datasetName, delegation);
    if (refusal) call.fail(`cannot set permissions on '${datasetName}': ${delegationRefusalText(refusal)}`);
  }
  logHistory(call, named.pool);
  return 0;
}

export const allowCommand: Subcommand = {
  name: 'allow',
  synopsis: [
    'allow <filesystem|volume>',
    'allow [-ldug] <"everyone"|user|group>[,...] <perm|@setname>[,...]',
    '    <filesystem|volume>',
    'allow [-ld] -e <perm|@setname>[,...] <filesystem|volume>',
    'allow -c <perm|@setname>[,...] <filesystem|volume>',
    'allow -s @setname <perm|@setname>[,...] <filesystem|volume>',
  ],
  options: { short: 'ldugecsh' },
  operands: ['dataset'],
  run: (call) => syncProgram(() => changePermissions(call, false)),
};

export const unallowCommand: Subcommand = {
  name: 'unallow',
  synopsis: [
    'unallow [-rldug] <"everyone"|user|group>[,...]',
    '    [<perm|@setname>[,...]] <filesystem|volume>',
    'unallow [-rld] -e [<perm|@setname>[,...]] <filesystem|volume>',
    'unallow [-r] -c [<perm|@setname>[,...]] <filesystem|volume>',
    'unallow [-r] -s @setname [<perm|@setname>[,...]] <filesystem|volume>',
  ],
  options: { short: 'ldugecsrh' },
  operands: ['dataset'],
  run: (call) => syncProgram(() => changePermissions(call, true)),
};
