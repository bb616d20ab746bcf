/** `qm migrate`, `pct migrate`: move a guest to another node, or ask HA to. */

import type { GuestKind } from '#simulator/guests/kinds.ts';
import { runningGuest } from '#simulator/guests/lifecycle.ts';
import { configLock, migrationLock } from '#simulator/guests/locks.ts';
import { migrationRefusal } from '#simulator/migration/blockers.ts';
import { cancelMigration, startMigration } from '#simulator/migration/on-demand.ts';
import { migrationOf } from '#simulator/migration/state.ts';
import { abortedText, migrationRefusalText } from '#simulator/migration/texts.ts';
import type { MigrationMode, MigrationRequest } from '#simulator/migration/types.ts';
import { clockText, dateText, wallTime } from '#simulator/os/wall-clock.ts';
import { addressIn } from '#simulator/replication/traffic.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { clusterNodes, validateNodeName } from '../../pve-cli/cluster-nodes.ts';
import { type CommandDeclaration, enumValidator, type OptionDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail, failParameter, PveError } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { bwlimitOption, fractionalBwlimitOption } from './bandwidth.ts';
import {
  guestWord,
  isHaManaged,
  requireGuest,
  requireQuorum,
  runHaManager,
  vmidArgument,
} from './guest-helpers.ts';
import { readStorageMap } from './storage-map.ts';

const POLL_MS = 100;
const KIB = 1024;

type Options = Readonly<Record<string, string | undefined>>;

/**
 * Chooses live, offline or restart migration.
 * @throws PveError if the guest is running and the options do not allow that
 */
function migrationModeOf(
  process: Process,
  { type }: GuestKind,
  vmid: string,
  options: Options,
): MigrationMode {
  const isRunning = runningGuest(process.ctx.world, process.host, vmid) !== undefined;
  const isOnline = options.online === '1';
  if (type === 'qemu') {
    if (isRunning && !isOnline) fail("can't migrate running VM without --online");
    if (!isRunning && isOnline) process.err("VM isn't running. Doing offline migration instead.\n");
    return isRunning ? 'live' : 'offline';
  }
  if (!isRunning) return 'offline';
  if (options.restart === '1') return 'restart';
  return isOnline ? 'live' : fail("can't migrate running container without --online or --restart");
}

/** Ends the task with an error from the migration's preparation, which only its log names. */
function failPreparation({ ctx, host, out }: Process, error: string, sinceMs: number): never {
  const time = wallTime(ctx.world, host, ctx.nowMs);
  out(`${dateText(time)} ${clockText(time)} ${abortedText(ctx.nowMs - sinceMs, error)}\n`);
  return fail('migration aborted');
}

/** Takes the guest's migration lock and that of its configuration, and starts the migration. */
function* begin(worker: Process, kind: GuestKind, order: MigrationRequest): ProgramRun {
  const { ctx, host } = worker;
  yield* holdLock(worker, migrationLock(order.vmid));
  const sinceMs = ctx.nowMs;
  try {
    yield* holdLock(worker, configLock(kind, order.vmid));
  } catch (error) {
    if (!(error instanceof PveError)) throw error;
    failPreparation(worker, error.message, sinceMs);
  }
  const isContainer = kind.type === 'lxc';
  if (isContainer && order.mode === 'live')
    failPreparation(worker, 'lxc live migration is currently not implemented', sinceMs);
  const refusal = startMigration(ctx, host, order);
  if (refusal === undefined) return 0;
  const error = migrationRefusalText(host, kind, order.vmid, refusal);
  return isContainer ? failPreparation(worker, error, sinceMs) : fail(error);
}

/** Starts the migration and prints its log until it ends. Interrupting the command cancels the migration. */
function* follow(process: Process, kind: GuestKind, order: MigrationRequest): ProgramRun {
  const { ctx, host, out } = process;
  yield* begin(process, kind, order);
  let shown = 0;
  try {
    for (;;) {
      const migration = migrationOf(ctx.world, host, order.vmid) ?? fail('migration aborted');
      out(
        migration.lines
          .slice(shown)
          .map((line) => `${line}\n`)
          .join(''),
      );
      shown = migration.lines.length;
      if (migration.result === 'ok') return 0;
      if (migration.result !== undefined) fail(migration.result.error);
      yield { for: 'time', ms: POLL_MS };
    }
  } finally {
    cancelMigration(ctx, host, order.vmid);
  }
}

/**
 * Checks a VM's lock and storages, as the API does before it starts any task. A container's are checked in the task.
 * @throws PveError
 */
function requireMovable({ ctx, host }: Process, kind: GuestKind, order: MigrationRequest): void {
  const refusal = kind.type === 'qemu' ? migrationRefusal(ctx.world, host, kind, order) : undefined;
  if (refusal?.rule === 'migration.locked' || refusal?.rule === 'migration.storage-not-there')
    fail(migrationRefusalText(host, kind, order.vmid, refusal));
}

function* migrate(
  process: Process,
  kind: GuestKind,
  vmid: string,
  target: string,
  options: Options,
): ProgramRun {
  const { ctx, host } = process;
  if (target === process.host) failParameter('target', 'target is local node.');
  yield* waitForDelivery(ctx, host);
  requireQuorum(process);
  if (!clusterNodes(process).includes(target)) fail(`no such cluster node '${target}'`);
  requireGuest(process, kind, vmid);
  const mode = migrationModeOf(process, kind, vmid, options);
  const { migration_type: type, migration_network: network, bwlimit } = options;
  const storageMap = readStorageMap(options.targetstorage);
  const order = {
    vmid,
    target,
    mode,
    ...(storageMap && { storageMap }),
    ...(type === undefined ? {} : { isInsecure: type === 'insecure' }),
    ...(network === undefined ? {} : { network }),
    ...(bwlimit === undefined ? {} : { bytesPerSecondMax: Number(bwlimit) * KIB }),
    withLocalDisks: options['with-local-disks'] === '1',
    isForced: options.force === '1',
    keepsConnections: options['with-conntrack-state'] === '1',
    ...(options.timeout === undefined ? {} : { timeoutS: Number(options.timeout) }),
  };
  requireMovable(process, kind, order);
  if (isHaManaged(process, kind, vmid)) {
    return yield* runAsTask(process, { tool: kind.tool, type: 'hamigrate', id: vmid }, (worker) => {
      worker.out(`Requesting HA migration for ${kind.noun} ${vmid} to node ${target}\n`);
      return runHaManager(worker, `migrate ${kind.service}:${vmid} ${target}`);
    });
  }
  if (network !== undefined && addressIn(ctx.world, target, network) === undefined)
    fail(`could not get migration ip: no IP address configured on local node for network '${network}'`);
  if (storageMap && mode !== 'live')
    fail('copying disks to another storage while the VM is off: not simulated yet');
  const task = kind.type === 'qemu' ? 'qmigrate' : 'vzmigrate';
  return yield* runAsTask(process, { tool: kind.tool, type: task, id: vmid }, (worker) =>
    follow(worker, kind, order),
  );
}

const VM_OPTIONS: readonly OptionDeclaration[] = [
  bwlimitOption,
  {
    name: 'force',
    type: 'boolean',
    description:
      'Allow offline migration of a VM that uses host devices, or live migration of a replicated VM to a node that is not a replication target.',
  },
  {
    name: 'migration_network',
    type: 'string',
    valueText: '<CIDR>',
    refuse: (text) =>
      /^\d+(?:\.\d+){3}\/\d+$/.test(text)
        ? undefined
        : 'invalid format - value does not look like a valid IPv4 or IPv6 network',
    description: 'Network to use for the migration traffic, such as 10.10.30.0/24.',
  },
  {
    name: 'migration_type',
    type: 'string',
    refuse: enumValidator(['secure', 'insecure']),
    description:
      'How the data is sent: secure (the default) uses an SSH tunnel, and insecure is faster but unencrypted.',
  },
  {
    name: 'online',
    type: 'boolean',
    description: 'Migrate a running VM without stopping it (live migration).',
  },
  {
    name: 'targetstorage',
    type: 'string',
    description:
      'Storage on the target node for the local disks, or a list of SOURCE:TARGET pairs. With 1, each disk keeps its storage name.',
  },
  {
    name: 'with-conntrack-state',
    type: 'boolean',
    since: '9',
    description: "Also migrate the firewall's connection tracking entries, so that open connections survive.",
  },
  {
    name: 'with-local-disks',
    type: 'boolean',
    description: 'Also copy disks on local storage during a live migration.',
  },
];

const CONTAINER_OPTIONS: readonly OptionDeclaration[] = [
  fractionalBwlimitOption,
  unsimulatedOption('target-storage'),
  {
    name: 'online',
    type: 'boolean',
    description: 'Attempt a live migration. This fails for a running container; use --restart instead.',
  },
  {
    name: 'restart',
    type: 'boolean',
    description: 'Shut down a running container, migrate it and start it on the target node.',
  },
  {
    name: 'timeout',
    type: 'integer',
    description: 'Seconds to wait for the container to shut down with --restart. The default is 180.',
  },
];

/** `migrate` for VMs or containers. */
export function migrateCommand(kind: GuestKind): CommandDeclaration {
  return {
    words: ['migrate'],
    implementedBy: kind.type === 'qemu' ? 'PVE::API2::Qemu' : 'PVE::API2::LXC',
    arguments: [
      vmidArgument(kind),
      {
        name: 'target',
        type: 'string',
        refuse: validateNodeName,
        candidates: (process) => clusterNodes(process).filter((name) => name !== process.host),
        description: 'Name of the target node.',
      },
    ],
    options: kind.type === 'qemu' ? VM_OPTIONS : CONTAINER_OPTIONS,
    description: `Migrate a ${guestWord(kind)} to another node.`,
    run: (process, { text }) =>
      catchPveError(process, () => migrate(process, kind, text.vmid ?? '', text.target ?? '', text)),
  };
}
