/** `pveceph pool set` and `pool destroy`. */

import { removePool } from '#simulator/ceph/settings.ts';
import type { CephCluster, Pool } from '#simulator/ceph/types.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail, PveError } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { applySetting } from '../ceph/pool-setting.ts';
import { removeStorage } from '../pvesm/define.ts';
import { poolOptions } from './pool.ts';
import { CEPH_NAME, requireCeph, requireMonitors, type Values, WORKER_TIMEOUT_MS } from './preconditions.ts';

/**
 * Returns the pool of this name.
 * @throws PveError with the monitors' error message if the pool does not exist
 */
export function requirePool(cluster: CephCluster, name: string): Pool {
  const pool = cluster.pools.find((other) => other.name === name);
  return pool ?? fail(`error with 'osd pool get': mon_cmd failed - unrecognized pool '${name}'`);
}

/** The pool properties that the monitors report, which do not include the application. */
function propertiesOf({ size, minSize, autoscale, pgCount }: Pool): Values {
  return {
    size: String(size),
    min_size: String(minSize),
    pg_autoscale_mode: autoscale,
    pg_num: String(pgCount),
  };
}

/**
 * Sorts settings into the order in which they are applied. `size` comes first, because setting it also changes
 * `min_size`.
 */
function inOrder(settings: Values): readonly (readonly [string, string])[] {
  const rank = (key: string) => (key === 'size' ? '' : key);
  return Object.entries(settings).toSorted(([a], [b]) => (rank(a) < rank(b) ? -1 : 1));
}

function* set(process: Process, { name = '', ...settings }: Values): ProgramRun {
  const cluster = requireCeph(process);
  return yield* runAsTask(process, { tool: 'pveceph', type: 'cephsetpool', id: name }, function* (worker) {
    yield* requireMonitors(worker);
    const before = propertiesOf(requirePool(cluster, name));
    const refused: string[] = [];
    for (const [key, value] of inOrder(settings)) {
      if (before[key] === value) {
        worker.out(`skipping '${key}', did not change\n`);
        continue;
      }
      worker.out(`pool ${name}: applying ${key} = ${value}\n`);
      const refusal = applySetting(worker, cluster, requirePool(cluster, name), key, value);
      if (refusal === undefined) continue;
      const command = key === 'application' ? 'osd pool application enable' : 'osd pool set';
      worker.out(`error with '${command}': mon_cmd failed - ${refusal.text}\n`);
      refused.push(key);
    }
    if (refused.length > 0) fail(`Could not set: ${refused.toSorted().join(', ')}`);
    return 0;
  });
}

/** Removes storages from storage.cfg. Continues after an error and fails at the end. */
export function* removeStorages(worker: Process, ids: readonly string[]): ProgramRun {
  let hasFailed = false;
  for (const id of ids) {
    try {
      yield* removeStorage(worker, id);
    } catch (error) {
      if (!(error instanceof PveError)) throw error;
      worker.err(`failed to remove storage '${id}': ${error.message}\n`);
      hasFailed = true;
    }
  }
  if (hasFailed) fail('failed to remove (some) storages - check log and remove manually!');
  return 0;
}

function* destroy(process: Process, { name = '', ...values }: Values): ProgramRun {
  const cluster = requireCeph(process);
  const { ctx, host } = process;
  return yield* runAsTask(
    process,
    { tool: 'pveceph', type: 'cephdestroypool', id: name },
    function* (worker) {
      const storages = storagesOf(ctx.world, host)
        .filter(({ type, properties }) => type === 'rbd' && (properties.pool ?? 'rbd') === name)
        .map(({ id }) => id);
      yield* requireMonitors(worker, WORKER_TIMEOUT_MS);
      const isInUse = Object.values(cluster.images).some((image) => image.pool === name);
      for (const id of values.force === '1' ? [] : storages) {
        worker.out(`checking storage '${id}' for RBD images..\n`);
        if (isInUse) fail(`ceph pool '${name}' still in use by storage '${id}'`);
      }
      requirePool(cluster, name);
      if (isInUse) fail(`pveceph pool destroy: with disks of guests in the pool: not simulated yet`);
      if (cluster.fileSystems.some((fs) => [`${fs}_data`, `${fs}_metadata`].includes(name))) {
        fail(`error with 'osd pool delete': mon_cmd failed - pool '${name}' is in use by CephFS`);
      }
      removePool(ctx, cluster, name);
      return values.remove_storages === '1' ? yield* removeStorages(worker, storages) : 0;
    },
  );
}

const API_MODULE = 'PVE::API2::Ceph::Pool';
const nameArgument = { name: 'name', type: 'string', description: 'Name of the Ceph pool.' } as const;

export const setPoolCommand: CommandDeclaration = {
  words: ['pool', 'set'],
  implementedBy: API_MODULE,
  arguments: [{ ...nameArgument, pattern: CEPH_NAME }],
  options: poolOptions,
  description: 'Change the settings of a Ceph pool.',
  run: (process, { text }) => catchPveError(process, () => set(process, text)),
};

export const destroyPoolCommand: CommandDeclaration = {
  words: ['pool', 'destroy'],
  implementedBy: API_MODULE,
  arguments: [nameArgument],
  options: [
    { name: 'force', type: 'boolean', description: 'Skip the check for guest disks in the pool.' },
    {
      name: 'remove_storages',
      type: 'boolean',
      description: 'Also remove the storages that use this pool from the storage configuration.',
    },
  ],
  description: 'Delete a Ceph pool and all data in it.',
  run: (process, { text }) => catchPveError(process, () => destroy(process, text)),
};
