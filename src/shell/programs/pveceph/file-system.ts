/** `pveceph fs create`: creates a CephFS with its data and metadata pools. */

import { createFileSystem, createPool } from '#simulator/ceph/create.ts';
import { reachableHosts } from '#simulator/ceph/reach.ts';
import type { CephCluster } from '#simulator/ceph/types.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { addStorage } from '../pvesm/define.ts';
import { printPoolSettings } from './pool.ts';
import { CEPH_NAME, requireCeph, requireMonitors, type Values } from './preconditions.ts';

interface NewPool {
  readonly name: string;
  readonly kind: 'data' | 'metadata';
  readonly pgCount: number;
  /** The pool settings that the task log reports. */
  readonly loggedSettings: Values;
}

/**
 * The data and metadata pools of a CephFS. The metadata pool gets a quarter as many placement groups, but at least 8.
 */
function poolsOf(name: string, pgCount: number): readonly NewPool[] {
  const metadataPgCount = pgCount >= 32 ? Math.floor(pgCount / 4) : 8;
  return [
    {
      name: `${name}_data`,
      kind: 'data',
      pgCount,
      loggedSettings: { application: 'cephfs', pg_num: String(pgCount) },
    },
    {
      name: `${name}_metadata`,
      kind: 'metadata',
      pgCount: metadataPgCount,
      loggedSettings: { pg_num: String(metadataPgCount) },
    },
  ];
}

/**
 * Checks that a CephFS of this name can be created.
 * @throws PveError if no standby metadata server is available, or a pool or storage name is taken
 */
function requireCreatable(
  { ctx, host }: Process,
  cluster: CephCluster,
  name: string,
  isStorage: boolean,
): void {
  const isTaken = (pool: string) => cluster.pools.some((other) => other.name === pool);
  if (isTaken(`${name}_data`) || isTaken(`${name}_metadata`)) {
    fail(`ceph pools '${name}_data' and/or '${name}_metadata' already exist`);
  }
  const servers = reachableHosts(ctx.world, cluster, cluster.metadataServers).length;
  if (servers === 0) fail('no running Metadata Server (MDS) found!');
  if (servers <= cluster.fileSystems.length) fail('no standby Metadata Server (MDS) found!');
  if (isStorage && storagesOf(ctx.world, host).some(({ id }) => id === name)) {
    fail(`storage ID '${name}' already defined`);
  }
}

function* createCephFs(process: Process, { name = 'cephfs', ...values }: Values): ProgramRun {
  const cluster = requireCeph(process);
  yield* requireMonitors(process);
  const isStorage = values['add-storage'] === '1';
  requireCreatable(process, cluster, name, isStorage);
  return yield* runAsTask(process, { tool: 'pveceph', type: 'cephfscreate', id: name }, function* (worker) {
    const { ctx, out } = worker;
    for (const { kind, loggedSettings, ...pool } of poolsOf(name, Number(values.pg_num ?? 128))) {
      out(`creating ${kind} pool '${pool.name}'...\n`);
      printPoolSettings(worker, pool.name, loggedSettings);
      createPool(ctx, cluster, { ...pool, size: 3, minSize: 2, autoscale: 'on', application: 'cephfs' });
    }
    createFileSystem(ctx, cluster, name);
    out(`configuring new CephFS '${name}'\nSuccessfully create CephFS '${name}'\n`);
    if (!isStorage) return 0;
    out(`Adding '${name}' to storage configuration...\n`);
    return yield* addStorage(worker, 'cephfs', name, { content: 'backup,iso,vztmpl', 'fs-name': name });
  });
}

export const createFileSystemCommand: CommandDeclaration = {
  words: ['fs', 'create'],
  implementedBy: 'PVE::API2::Ceph::FS',
  arguments: [],
  options: [
    { name: 'add-storage', type: 'boolean', description: 'Also add the new CephFS as a Proxmox VE storage.' },
    { name: 'name', type: 'string', pattern: CEPH_NAME, description: 'Name of the CephFS. Default: cephfs.' },
    {
      name: 'pg_num',
      type: 'integer',
      minimum: 8,
      maximum: 32_768,
      description: 'Number of placement groups in the data pool of the CephFS.',
    },
  ],
  description: 'Create a CephFS, a file system that all nodes share.',
  run: (process, { text }) => catchPveError(process, () => createCephFs(process, text)),
};
