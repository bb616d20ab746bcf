/** `pveum pool`: manages resource pools of guests and storages. */

import { splitList } from '#simulator/settings/values.ts';
import type { UserConfig } from '../../access/user-config.ts';
import { poolListOptions, poolRows } from '../../api/resources.ts';
import { pools as poolsSchema } from '../../api/schemas.ts';
import {
  type CommandDeclaration,
  type OptionDeclaration,
  type Parameters,
  stringOption,
} from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';
import {
  changeUserConfig,
  commentOption,
  declareListCommand,
  nameValidator,
  userConfig,
  without,
} from './common.ts';

const API_MODULE = 'PVE::API2::Pool';

type Text = Parameters['text'];

function add(process: Process, { poolid = '', comment = '' }: Text): ProgramRun {
  return changeUserConfig(process, 'create pool failed', (config) => {
    if (config.pools[poolid]) fail(`pool '${poolid}' already exists`);
    return { ...config, pools: { ...config.pools, [poolid]: { comment, vmids: [], storages: [] } } };
  });
}

/**
 * Checks that the guests can be added to a pool. A guest can belong to only one pool.
 * @throws PveError if a guest is already in this pool, or in another one without `mayMove`
 */
function requireAddable(
  { pools }: UserConfig,
  poolid: string,
  vmids: readonly string[],
  mayMove: boolean,
): void {
  for (const [other, { vmids: taken }] of Object.entries(pools)) {
    const shared = vmids.find((vmid) => taken.includes(vmid));
    if (shared !== undefined && (other === poolid || !mayMove))
      fail(
        other === poolid
          ? `VM ${shared} is already a pool member`
          : `VM ${shared} belongs already to pool '${other}' and 'allow-move' is not set`,
      );
  }
}

function modify(
  process: Process,
  { poolid = '', comment, vms = '', storage = '', ...given }: Text,
): ProgramRun {
  const [vmids, storages] = [splitList(vms), splitList(storage)];
  return changeUserConfig(process, 'update pools failed', (config) => {
    const before = config.pools[poolid] ?? fail(`pool '${poolid}' does not exist`);
    const isRemoval = given.delete === '1';
    if (isRemoval) {
      const nonMember = vmids.find((vmid) => !before.vmids.includes(vmid));
      if (nonMember !== undefined) fail(`VM ${nonMember} is not a pool member`);
    } else requireAddable(config, poolid, vmids, given['allow-move'] === '1');
    const left = (all: readonly string[], named: readonly string[]) =>
      all.filter((one) => !named.includes(one));
    const others = Object.entries(config.pools).map(([name, pool]) => [
      name,
      { ...pool, vmids: left(pool.vmids, vmids) },
    ]);
    const pool = {
      comment: comment ?? before.comment,
      vmids: [...left(before.vmids, vmids), ...(isRemoval ? [] : vmids)],
      storages: [...left(before.storages, storages), ...(isRemoval ? [] : storages)],
    };
    return { ...config, pools: { ...Object.fromEntries(others), [poolid]: pool } };
  });
}

function remove(process: Process, { poolid = '' }: Text): ProgramRun {
  return changeUserConfig(process, 'delete pool failed', (config) => {
    const { vmids, storages } = config.pools[poolid] ?? fail(`pool '${poolid}' does not exist`);
    const [first] = [...vmids.map((vmid) => `VM ${vmid}`), ...storages.map((id) => `storage ${id}`)];
    if (first !== undefined) fail(`pool '${poolid}' is not empty (contains ${first})`);
    const permissions = config.permissions.filter(({ path }) => path !== `/pool/${poolid}`);
    return { ...config, pools: without(config.pools, poolid), permissions };
  });
}

function command(
  verb: 'add' | 'modify' | 'delete',
  description: string,
  run: (process: Process, given: Text) => ProgramRun,
  options: readonly OptionDeclaration[],
): CommandDeclaration {
  return {
    words: ['pool', verb],
    implementedBy: API_MODULE,
    arguments: [
      {
        name: 'poolid',
        type: 'string',
        refuse: nameValidator('pool'),
        candidates: verb === 'add' ? () => [] : (where) => Object.keys(userConfig(where).pools),
        description: 'Name of the resource pool.',
      },
    ],
    options,
    description,
    run: (process, { text: given }) => catchPveError(process, () => run(process, given)),
  };
}

export const poolCommands: readonly CommandDeclaration[] = [
  command('add', 'Create a resource pool, which groups guests and storages for assigning permissions.', add, [
    commentOption,
  ]),
  command('modify', 'Add guests and storages to a resource pool, or remove them.', modify, [
    {
      name: 'allow-move',
      since: '8',
      type: 'boolean',
      description: 'Allow adding a guest that is in another pool, which removes it from that pool.',
    },
    commentOption,
    {
      name: 'delete',
      type: 'boolean',
      description: 'Remove the given guests and storages from the pool instead of adding them.',
    },
    { ...stringOption('storage', 'Storages to add or remove, separated by commas.'), isList: true },
    { ...stringOption('vms', 'VMIDs of the guests to add or remove, separated by commas.'), isList: true },
  ]),
  command('delete', 'Delete an empty resource pool.', remove, []),
  declareListCommand(['pool', API_MODULE], poolsSchema, poolRows, poolListOptions),
];
