/** `pveceph fs destroy`. */
import { offlineFileSystems } from '#simulator/ceph/file-system.ts';
import { removeFileSystem, removePool } from '#simulator/ceph/settings.ts';
import type { CephCluster } from '#simulator/ceph/types.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import type { Storage } from '#simulator/storage/types.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { removeStorages } from './pool-change.ts';
import { requireCeph, requireMonitors, type Values } from './preconditions.ts';

/** The storages that use a CephFS. A storage without `fs-name` uses the first file system. */
function storagesFor({ ctx, host }: Process, cluster: CephCluster, name: string): readonly Storage[] {
  const [first] = cluster.fileSystems;
  return storagesOf(ctx.world, host).filter(
    ({ type, properties }) => type === 'cephfs' && (properties['fs-name'] ?? first) === name,
  );
}

function* destroy(process: Process, { name = '', ...values }: Values): ProgramRun {
  const cluster = requireCeph(process);
  yield* requireMonitors(process);
  if (!cluster.fileSystems.includes(name)) fail(`no such cephfs '${name}'`);
  return yield* runAsTask(process, { tool: 'pveceph', type: 'cephdestroyfs', id: name }, function* (worker) {
    const { ctx, err } = worker;
    if (values['remove-storages'] === '1') {
      const storages = storagesFor(worker, cluster, name);
      const mounted = storages.find(({ isDisabled }) => !isDisabled);
      if (mounted) {
        fail(`storage '${mounted.id}' is not disabled, make sure to disable and unmount the storage first`);
      }
      yield* removeStorages(
        worker,
        storages.map(({ id }) => id),
      );
    }
    if (!offlineFileSystems(ctx.world, cluster).includes(name)) {
      const hint = 'See `ceph fs fail`.';
      fail(
        `error with 'fs rm': mon_cmd failed - all MDS daemons must be inactive/failed before removing filesystem. ${hint}`,
      );
    }
    removeFileSystem(ctx, cluster, name);
    if (values['remove-pools'] !== '1') return 0;
    for (const kind of ['metadata', 'data']) {
      err(`removing ${kind} pool '${name}_${kind}'\n`);
      removePool(ctx, cluster, `${name}_${kind}`);
    }
    return 0;
  });
}

export const destroyFileSystemCommand: CommandDeclaration = {
  words: ['fs', 'destroy'],
  implementedBy: 'PVE::CLI::pveceph',
  arguments: [{ name: 'name', type: 'string', description: 'Name of the CephFS.' }],
  options: [
    {
      name: 'remove-pools',
      type: 'boolean',
      description: 'Also delete the data and metadata pools of the CephFS, with all files in them.',
    },
    {
      name: 'remove-storages',
      type: 'boolean',
      description: 'Also remove the storages that use this CephFS from the storage configuration.',
    },
  ],
  description: 'Remove a CephFS. Its metadata servers must be stopped first.',
  run: (process, { text }) => catchPveError(process, () => destroy(process, text)),
};
