/** `pveceph mds create` and `mgr create`: metadata servers and managers. */

import { createManager, createMetadataServer } from '#simulator/ceph/daemons.ts';
import type { CommandDeclaration, OptionDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireCeph, requireMonitors, WORKER_TIMEOUT_MS } from './preconditions.ts';

interface Daemon {
  readonly kind: 'mds' | 'mgr';
  /**
   * Returns the task's log lines before the service starts.
   * @throws PveError if the node already has such a daemon
   */
  readonly steps: (host: string, hasOne: boolean) => readonly string[];
}

const metadataServer: Daemon = {
  kind: 'mds',
  steps(host, hasOne) {
    if (hasOne) fail(`MDS '${host}' already referenced in ceph config, abort!`);
    return [
      `creating MDS directory '/var/lib/ceph/mds/ceph-${host}'`,
      `creating keys for 'mds.${host}'`,
      'setting ceph as owner for service directory',
    ];
  },
};

const manager: Daemon = {
  kind: 'mgr',
  steps(host, hasOne) {
    const directory = `/var/lib/ceph/mgr/ceph-${host}`;
    if (hasOne) fail(`ceph manager directory '${directory}' already exists`);
    return [
      `creating manager directory '${directory}'`,
      `creating keys for 'mgr.${host}'`,
      'setting owner for directory',
    ];
  },
};

function create(process: Process, { kind, steps }: Daemon): ProgramRun {
  const cluster = requireCeph(process);
  const { ctx, host } = process;
  const task = { tool: 'pveceph', type: `cephcreate${kind}`, id: `${kind}.${host}` };
  return runAsTask(process, task, function* (worker) {
    yield* requireMonitors(worker, WORKER_TIMEOUT_MS);
    const own = kind === 'mds' ? cluster.metadataServers : cluster.managers;
    const service = `service 'ceph-${kind}@${host}.service'`;
    const lines = [...steps(host, own.includes(host)), `enabling ${service}`, `starting ${service}`];
    worker.out(lines.map((line) => `${line}\n`).join(''));
    (kind === 'mds' ? createMetadataServer : createManager)(ctx, cluster, host);
    return 0;
  });
}

function command(daemon: Daemon, options: readonly OptionDeclaration[]): CommandDeclaration {
  return {
    words: [daemon.kind, 'create'],
    implementedBy: `PVE::API2::Ceph::${daemon.kind.toUpperCase()}`,
    arguments: [],
    options,
    description: `Create a Ceph ${daemon.kind === 'mds' ? 'metadata server' : 'manager'} on this node.`,
    run: (process) => catchPveError(process, () => create(process, daemon)),
  };
}

export const createMdsCommand = command(metadataServer, [
  unsimulatedOption('hotstandby', 'boolean'),
  unsimulatedOption('name', 'string'),
]);
export const createManagerCommand = command(manager, [unsimulatedOption('id', 'string')]);
