/** `pveceph fs create`: CephFS. */
import { createFileSystem, createPool } from '../../../simulator/ceph/create.ts';
import { heardHosts } from '../../../simulator/ceph/reach.ts';
import type { CephCluster } from '../../../simulator/ceph/types.ts';
import { storagesOf } from '../../../simulator/storage/config.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchFailure, fail } from '../../pve-cli/failure.ts';
import { asTask } from '../../pve-cli/worker.ts';
import type { Process, Run } from '../../types.ts';
import { addStorage } from '../pvesm/define.ts';
import { tellSettings } from './pool.ts';
import { requireCeph, requireMonitors, type Values } from './words.ts';

interface NewPool {
  readonly name: string;
  readonly kind: 'data' | 'metadata';
  readonly pgCount: number;
  /** The pool settings that the task log reports. */
  readonly told: Values;
}

/**
 * The data and metadata pools of a CephFS. The metadata pool gets a quarter as many placement groups, but at least 8.
 */
function poolsOf(name: string, pgCount: number): readonly NewPool[] {
  const few = pgCount >= 32 ? Math.floor(pgCount / 4) : 8;
  return [
    {
      name: `${name}_data`,
      kind: 'data',
      pgCount,
      told: { application: 'cephfs', pg_num: String(pgCount) },
    },
    { name: `${name}_metadata`, kind: 'metadata', pgCount: few, told: { pg_num: String(few) } },
  ];
}

/** @throws Failure if no standby metadata server is available, or a pool or storage name is taken */
function requireRoom({ ctx, host }: Process, cluster: CephCluster, name: string, isStorage: boolean): void {
  const isTaken = (pool: string) => cluster.pools.some((other) => other.name === pool);
  if (isTaken(`${name}_data`) || isTaken(`${name}_metadata`)) {
    fail(`ceph pools '${name}_data' and/or '${name}_metadata' already exist`);
  }
  const servers = heardHosts(ctx.world, cluster, cluster.metadataServers).length;
  if (servers === 0) fail('no running Metadata Server (MDS) found!');
  if (servers <= cluster.fileSystems.length) fail('no standby Metadata Server (MDS) found!');
  if (isStorage && storagesOf(ctx.world, host).some(({ id }) => id === name)) {
    fail(`storage ID '${name}' already defined`);
  }
}

function* createHere(process: Process, { name = 'cephfs', ...values }: Values): Run {
  const cluster = requireCeph(process);
  yield* requireMonitors(process);
  const isStorage = values['add-storage'] === '1';
  requireRoom(process, cluster, name, isStorage);
  return yield* asTask(process, { tool: 'pveceph', type: 'cephfscreate', id: name }, function* (worker) {
    const { ctx, out } = worker;
    for (const { kind, told, ...pool } of poolsOf(name, Number(values.pg_num ?? 128))) {
      out(`creating ${kind} pool '${pool.name}'...\n`);
      tellSettings(worker, pool.name, told);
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
    { name: 'add-storage', type: 'boolean', description: 'Enter it as a storage.' },
    { name: 'name', type: 'string', description: 'Its name; cephfs when it is not given.' },
    {
      name: 'pg_num',
      type: 'integer',
      minimum: 8,
      maximum: 32_768,
      description: 'Placement groups of its data.',
    },
  ],
  description: 'Make a CephFS.',
  run: (process, { text }) => catchFailure(process, () => createHere(process, text)),
};
