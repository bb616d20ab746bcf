/** `pveceph mon destroy`, `mgr destroy` and `mds destroy`. */
import { removeManager, removeMetadataServer, removeMonitor } from '#simulator/ceph/daemons.ts';
import type { CephCluster } from '#simulator/ceph/types.ts';
import { isWritable, lockErrorText } from '#simulator/pmxcfs/cluster-status.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireCeph, requireMonitors, WORKER_TIMEOUT_MS } from './preconditions.ts';

function* destroyMonitor(process: Process, id: string): ProgramRun {
  const cluster = requireCeph(process);
  const { ctx, host } = process;
  yield* requireMonitors(process);
  if (!cluster.monitors.some((monitor) => monitor.host === id)) fail(`no such monitor id '${id}'`);
  if (id !== host) fail(`monitor filesystem '/var/lib/ceph/mon/ceph-${id}' does not exist on this node`);
  if (cluster.monitors.length === 1) fail("can't remove last monitor");
  return yield* runAsTask(
    process,
    { tool: 'pveceph', type: 'cephdestroymon', id: `mon.${id}` },
    function* (worker) {
      if (!isWritable(ctx.world, host)) fail(lockErrorText(ctx.world, host, 'file-ceph_conf'));
      yield* requireMonitors(worker, WORKER_TIMEOUT_MS);
      removeMonitor(ctx, cluster, id);
      return 0;
    },
  );
}

function* destroyManager(process: Process, id: string): ProgramRun {
  const cluster = requireCeph(process);
  const { ctx, host } = process;
  return yield* runAsTask(
    process,
    { tool: 'pveceph', type: 'cephdestroymgr', id: `mgr.${id}` },
    function* (worker) {
      const directory = `/var/lib/ceph/mgr/ceph-${id}`;
      if (id !== host || !cluster.managers.includes(id))
        fail(`ceph manager directory '${directory}' not found`);
      const service = `service 'ceph-mgr@${id}.service'`;
      worker.out(`disabling ${service}\nstopping ${service}\nremoving manager directory '${directory}'\n`);
      removeManager(ctx, cluster, id);
      worker.out(`removing authkeys for mgr.${id}\n`);
      yield* requireMonitors(worker);
      return 0;
    },
  );
}

/**
 * Whether the metadata server `id` exists.
 * @throws PveError if it is on another node. Upstream would remove its key and leave it running, which is not
 * simulated.
 */
function hasMds({ host }: Process, { metadataServers }: CephCluster, id: string): boolean {
  const isThere = metadataServers.includes(id);
  if (isThere && id !== host) fail(`pveceph mds destroy: that of another node: not simulated yet`);
  return isThere;
}

function* destroyMds(process: Process, id: string): ProgramRun {
  const cluster = requireCeph(process);
  const isThere = hasMds(process, cluster, id);
  return yield* runAsTask(
    process,
    { tool: 'pveceph', type: 'cephdestroymds', id: `mds.${id}` },
    function* (worker) {
      yield* requireMonitors(worker, WORKER_TIMEOUT_MS);
      const directory = `/var/lib/ceph/mds/ceph-${id}`;
      const service = `service 'ceph-mds@${id}.service'`;
      worker.out(`disabling ${service}\nstopping ${service}\n`);
      if (isThere) worker.out(`removing ceph-mds directory '${directory}'\n`);
      else worker.err(`cannot cleanup MDS ${id} directory, '${directory}' not found\n`);
      worker.out(`removing ceph auth for 'mds.${id}'\n`);
      removeMetadataServer(worker.ctx, cluster, id);
      return 0;
    },
  );
}

function command(
  kind: 'mds' | 'mgr' | 'mon',
  argument: string,
  what: string,
  destroy: (process: Process, id: string) => ProgramRun,
): CommandDeclaration {
  return {
    words: [kind, 'destroy'],
    implementedBy: `PVE::API2::Ceph::${kind.toUpperCase()}`,
    arguments: [
      {
        name: argument,
        type: 'string',
        pattern: /^[a-z\d](?:[a-z\d-]*[a-z\d])?$/i,
        description: `ID of the Ceph ${what}, normally the name of its node.`,
      },
    ],
    options: [],
    description: `Remove the Ceph ${what} from this node.`,
    run: (process, { text }) => catchPveError(process, () => destroy(process, text[argument] ?? '')),
  };
}

export const destroyMonitorCommand = command('mon', 'monid', 'monitor', destroyMonitor);
export const destroyManagerCommand = command('mgr', 'id', 'manager', destroyManager);
export const destroyMdsCommand = command('mds', 'name', 'metadata server', destroyMds);
