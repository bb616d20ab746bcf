/** `pvenode startall`, `stopall` and `migrateall`: bulk tasks that run one subtask per guest. */

import { CT, VM } from '#simulator/guests/kinds.ts';
import { BACKUP_BUSY_MESSAGE, BACKUP_LOCK, removeBackupLocks } from '#simulator/guests/locks.ts';
import { PROCESSORS } from '#simulator/hardware/processors.ts';
import { isHeld } from '#simulator/os/locks.ts';
import { hasQuorum } from '#simulator/pmxcfs/cluster-status.ts';
import { datacenterConfig } from '#simulator/pmxcfs/datacenter.ts';
import { isOn } from '#simulator/settings/values.ts';
import { tasksOf } from '#simulator/tasks/tasks.ts';
import { clusterNodes, validateNodeName } from '../../pve-cli/cluster-nodes.ts';
import { runConcurrently } from '../../pve-cli/concurrent.ts';
import type { CommandDeclaration, OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail, failParameter } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireQuorum } from '../guest/guest-helpers.ts';
import { guestsInStartupOrder, type ListedGuest, listedGuests } from './guest-list.ts';

const API_MODULE = 'PVE::API2::Nodes::Nodeinfo';
const SECOND_MS = 1000;
/**
 * Delay after starting a VM, in seconds, so that they do not all boot at once. Containers need too few resources to
 * require one.
 */
const START_DELAY_S = 3;
const STOP_TIMEOUT_S = 180;

/**
 * Runs a guest's command and discards its output. The subtask writes its own log; only the exit status matters here.
 */
function runSilently(worker: Process, line: string): ProgramRun {
  return worker.spawn(worker.host, line, { capture: () => undefined });
}

function defaultWorkers({ ctx, host }: Process): number {
  const configured = Number(datacenterConfig(ctx.world, host).max_workers);
  return configured >= 1 ? configured : PROCESSORS;
}

function* startOne(worker: Process, { vmid, kind, upS }: ListedGuest): ProgramRun {
  const { ctx, host, out } = worker;
  const { noun, tool } = kind;
  out(`Starting ${noun} ${vmid}\n`);
  if ((yield* runSilently(worker, `${tool} start ${vmid}`)) !== 0) {
    const task = tasksOf(ctx.world, host).find(({ id, type }) => id === vmid && type === `${kind.task}start`);
    out(`Starting ${noun} ${vmid} failed: ${task?.status ?? 'unexpected status'}\n`);
    return 0;
  }
  if (upS) out(`Waiting for ${upS} seconds (startup delay)\n`);
  yield { for: 'time', ms: (upS ?? (kind === VM ? START_DELAY_S : 0)) * SECOND_MS };
  return 0;
}

function* startAll(worker: Process, { text }: Parameters): ProgramRun {
  const { ctx, host, out } = worker;
  if (!hasQuorum(ctx.world, host)) {
    out('waiting for quorum ...\n');
    while (!hasQuorum(ctx.world, host)) yield { for: 'time', ms: SECOND_MS };
    out('got quorum\n');
  }
  const isBackingUp = isHeld(ctx.world, host, BACKUP_LOCK.name);
  const warnings = isBackingUp ? [BACKUP_BUSY_MESSAGE] : removeBackupLocks(ctx, host);
  for (const warning of warnings) out(`${warning}\n`);
  for (const guest of guestsInStartupOrder(worker, text.vms)) {
    if (text.force !== '1' && !isOn(guest.config.onboot)) continue;
    requireQuorum(worker);
    if (!guest.isRunning) yield* startOne(worker, guest);
  }
  return 0;
}

function* stopAll(worker: Process, { text }: Parameters): ProgramRun {
  const guests = guestsInStartupOrder(worker, text.vms).filter(({ isRunning }) => isRunning);
  const orders = [...new Set(guests.map(({ order }) => order))].reverse();
  for (const order of orders) {
    const turn = guests.filter((guest) => guest.order === order).reverse();
    const runs = turn.map(({ vmid, kind, downS }) => {
      const timeoutS = downS ?? Number(text.timeout ?? STOP_TIMEOUT_S);
      worker.out(`Stopping ${kind.noun} ${vmid} (timeout = ${timeoutS} seconds)\n`);
      const force = text['force-stop'] ?? '1';
      return runSilently(worker, `${kind.tool} shutdown ${vmid} --timeout ${timeoutS} --forceStop ${force}`);
    });
    yield* runConcurrently(worker, runs, Number(text['max-workers'] ?? defaultWorkers(worker)));
  }
  return 0;
}

/**
 * Returns the command-line options for migrating a guest. Running VMs migrate live; running containers use restart
 * mode.
 */
function migrateOptions({ kind, isRunning }: ListedGuest, withLocalDisks: boolean): string[] {
  if (!isRunning) return [];
  if (kind === CT) return ['--restart'];
  return withLocalDisks ? ['--online', '--with-local-disks'] : ['--online'];
}

function* migrateAll(worker: Process, { text }: Parameters): ProgramRun {
  const { target = '' } = text;
  const runs = listedGuests(worker, text.vms)
    .reverse()
    .map((guest) => {
      const { vmid, kind } = guest;
      worker.out(`Migrating ${kind.noun} ${vmid}\n`);
      const options = migrateOptions(guest, text['with-local-disks'] === '1');
      return runSilently(worker, `${kind.tool} migrate ${vmid} ${target} ${options.join(' ')}`);
    });
  if (runs.length === 0) return fail('no migrations worker started...');
  yield* runConcurrently(
    worker,
    runs,
    Number(text['max-workers'] ?? text.maxworkers ?? defaultWorkers(worker)),
  );
  worker.out(`All jobs finished, used ${runs.length} workers in total.\n`);
  return 0;
}

type Bulk = (worker: Process, parameters: Parameters) => ProgramRun;

function asBulk(type: string, run: Bulk): CommandDeclaration['run'] {
  return (process, parameters) =>
    catchPveError(process, () =>
      runAsTask(process, { tool: 'pvenode', type, id: '' }, (worker) => run(worker, parameters)),
    );
}

const vms: OptionDeclaration = {
  name: 'vms',
  type: 'string',
  isList: true,
  description: 'Act only on the guests with these VMIDs, separated by commas.',
};
const workers = {
  type: 'integer',
  minimum: 1,
  maximum: 64,
  description: 'Maximum number of guests to process at the same time.',
} as const;

function requireValidTarget(process: Process, { text: { target = '' } }: Parameters): void {
  if (target === process.host) failParameter('target', 'target is local node.');
  requireQuorum(process);
  if (!clusterNodes(process).includes(target)) fail(`no such cluster node '${target}'`);
}

export const bulkCommands: readonly CommandDeclaration[] = [
  {
    words: ['startall'],
    implementedBy: API_MODULE,
    arguments: [],
    options: [
      { name: 'force', type: 'boolean', description: 'Also start guests that do not have onboot set.' },
      { ...workers, since: '9.1', name: 'max-workers' },
      vms,
    ],
    description: 'Start all guests on this node that have onboot set.',
    run: asBulk('startall', startAll),
  },
  {
    words: ['stopall'],
    implementedBy: API_MODULE,
    arguments: [],
    options: [
      {
        since: '8',
        name: 'force-stop',
        type: 'boolean',
        description:
          'Stop a guest forcibly if it has not shut down when the timeout expires. This is on by default.',
      },
      { ...workers, since: '9.1', name: 'max-workers' },
      {
        since: '8',
        name: 'timeout',
        type: 'integer',
        minimum: 0,
        maximum: 7200,
        description: `Seconds to wait for each guest to shut down. The default is ${STOP_TIMEOUT_S}.`,
      },
      vms,
    ],
    description: 'Shut down all guests on this node, except those that HA manages.',
    run: asBulk('stopall', stopAll),
  },
  {
    words: ['migrateall'],
    implementedBy: API_MODULE,
    arguments: [
      {
        name: 'target',
        type: 'string',
        refuse: validateNodeName,
        candidates: clusterNodes,
        description: 'Name of the target node.',
      },
    ],
    options: [
      { ...workers, since: '9.1', name: 'max-workers' },
      { ...workers, name: 'maxworkers' },
      vms,
      { name: 'with-local-disks', type: 'boolean', description: 'Also copy the local disks of running VMs.' },
    ],
    description: 'Migrate all guests from this node to another node.',
    run: (process, parameters) =>
      catchPveError(process, () => {
        requireValidTarget(process, parameters);
        return asBulk('migrateall', migrateAll)(process, parameters);
      }),
  },
];
