/** `pveceph pool create`. */

import { createPool } from '#simulator/ceph/create.ts';
import { changePool } from '#simulator/ceph/settings.ts';
import type { PoolSettings } from '#simulator/ceph/types.ts';
import { isWritable } from '#simulator/pmxcfs/cluster-status.ts';
import {
  type CommandDeclaration,
  enumValidator,
  type ParameterDeclaration,
} from '../../pve-cli/declaration.ts';
import { catchPveError, fail, PveError } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { APPLICATIONS, MODES } from '../ceph/pool-setting.ts';
import { STORAGE_ID } from '../pvesm/arguments.ts';
import { addStorage } from '../pvesm/define.ts';
import { CEPH_NAME, replicaOptions, requireCeph, requireMonitors, type Values } from './preconditions.ts';

/** Prints one "applying" line for each setting of a new pool. */
export function printPoolSettings({ out }: Process, name: string, settings: Values): void {
  for (const [key, value] of Object.entries(settings)) out(`pool ${name}: applying ${key} = ${value}\n`);
}

/**
 * The settings of a new pool, with defaults filled in. `loggedSettings` holds them as they are printed: `size` first, because
 * setting it changes `min_size`.
 */
function settingsOf(values: Values): { readonly loggedSettings: Values; readonly settings: PoolSettings } {
  const { size = '3', min_size: minSize = '2', pg_num: pgCount = '128' } = values;
  const application = APPLICATIONS.find((word) => word === values.application) ?? 'rbd';
  const autoscale = MODES.find((word) => word === values.pg_autoscale_mode) ?? 'warn';
  return {
    loggedSettings: { size, application, min_size: minSize, pg_autoscale_mode: autoscale, pg_num: pgCount },
    settings: {
      size: Number(size),
      minSize: Number(minSize),
      pgCount: Number(pgCount),
      application,
      autoscale,
    },
  };
}

function* addAsStorage(worker: Process, name: string): ProgramRun {
  try {
    return yield* addStorage(worker, 'rbd', name, { content: 'rootdir,images', krbd: '0', pool: name });
  } catch (error) {
    if (!(error instanceof PveError)) throw error;
    return fail(`adding PVE storage for ceph pool '${name}' failed: ${error.message}`);
  }
}

function* runCreatePool(process: Process, { name = '', ...values }: Values): ProgramRun {
  if (!isWritable(process.ctx.world, process.host)) fail('cluster not ready - no quorum?');
  const cluster = requireCeph(process);
  yield* requireMonitors(process);
  const isStorage = values.add_storages === '1';
  if (isStorage && !STORAGE_ID.test(name)) {
    fail('pool name contains characters which are illegal for storage naming');
  }
  return yield* runAsTask(process, { tool: 'pveceph', type: 'cephcreatepool', id: name }, function* (worker) {
    const { loggedSettings, settings } = settingsOf(values);
    printPoolSettings(worker, name, loggedSettings);
    // The monitors report success if the pool already exists; the settings are then applied to it.
    if (cluster.pools.some((pool) => pool.name === name)) changePool(worker.ctx, cluster, name, settings);
    else createPool(worker.ctx, cluster, { name, ...settings });
    return isStorage ? yield* addAsStorage(worker, name) : 0;
  });
}

/** Options shared by `pool create` and `pool set`. */
export const poolOptions: readonly ParameterDeclaration[] = [
  {
    name: 'application',
    type: 'string',
    refuse: enumValidator(APPLICATIONS),
    description: 'What the pool is used for: rbd (guest disks, the default), cephfs or rgw (object storage).',
  },
  ...replicaOptions,
  {
    name: 'pg_autoscale_mode',
    type: 'string',
    refuse: enumValidator(MODES),
    description:
      'Let Ceph adjust the number of placement groups (on), only warn about it (warn) or do neither (off).',
  },
  {
    name: 'pg_num',
    type: 'integer',
    minimum: 1,
    maximum: 32_768,
    description: 'Number of placement groups in the pool.',
  },
];

export const createPoolCommand: CommandDeclaration = {
  words: ['pool', 'create'],
  implementedBy: 'PVE::API2::Ceph::Pool',
  arguments: [{ name: 'name', type: 'string', pattern: CEPH_NAME, description: 'Name of the Ceph pool.' }],
  options: [
    {
      name: 'add_storages',
      type: 'boolean',
      description: 'Also add the pool as a Proxmox VE storage for VMs and containers.',
    },
    ...poolOptions,
  ],
  description: 'Create a Ceph pool.',
  run: (process, { text }) => catchPveError(process, () => runCreatePool(process, text)),
};
