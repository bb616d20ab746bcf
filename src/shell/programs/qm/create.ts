/** `qm create`: creates a VM and its disks, and optionally starts it or adds it to HA. */

import type { GuestConfig } from '#simulator/guests/config.ts';
import { VM } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { completeVm } from '#simulator/guests/new-vm.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { fail, PveError } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { awaitVmid, requireFreeVmid } from '../guest/guest-helpers.ts';
import { createInPool, poolOption } from '../guest/pool.ts';
import { startLocalGuest } from '../guest/start-stop.ts';
import { storageArgument } from '../pvesm/arguments.ts';
import { encodeCloudInitSettings } from './cloudinit-settings.ts';
import { checkDisks, completeCards, expandCdromAlias, makeDisks } from './devices.ts';
import { settingOptions } from './settings.ts';
import { requireQuorum, runHaManager, vmidArgument, writeVm } from './vm-helpers.ts';

/** Options that control creation and are not stored as settings. */
interface CreateOptions {
  readonly vmid: string;
  readonly storage?: string;
  readonly isStarted: boolean;
  readonly isHaManaged: boolean;
}

function* make(
  worker: Process,
  { vmid, storage, ...createOptions }: CreateOptions,
  settings: GuestConfig,
): ProgramRun {
  const { ctx, host } = worker;
  yield* holdLock(worker, configLock(VM, vmid));
  try {
    const config = makeDisks(worker, { vmid, settings, ...(storage === undefined ? {} : { storage }) });
    writeVm(ctx, host, vmid, completeVm(ctx, host, config));
  } catch (error) {
    if (!(error instanceof PveError)) throw error;
    fail(`unable to create VM ${vmid} - ${error.message}`);
  }
  if (createOptions.isHaManaged) {
    worker.out('Add as HA resource\n');
    yield* runHaManager(worker, `add vm:${vmid} --state ${createOptions.isStarted ? 'started' : 'stopped'}`);
  }
  if (!createOptions.isStarted) return 0;
  worker.out('Execute autostart\n');
  return createOptions.isHaManaged ? 0 : yield* startLocalGuest(worker, VM, vmid);
}

function* create(process: Process, { text }: Parameters): ProgramRun {
  const { vmid = '', storage, start, 'ha-managed': managed, pool: _, ...typed } = text;
  yield* waitForDelivery(process.ctx, process.host);
  const settings = encodeCloudInitSettings(process, expandCdromAlias(typed));
  requireQuorum(process);
  const createOptions = {
    vmid,
    ...(storage === undefined ? {} : { storage }),
    isStarted: start === '1',
    isHaManaged: managed === '1',
  };
  checkDisks(process, { ...createOptions, settings });
  const complete = completeCards(process, settings);
  yield* awaitVmid(process, VM, vmid, 'create');
  requireFreeVmid(process, VM, vmid);
  return yield* runAsTask(process, { tool: 'qm', type: 'qmcreate', id: vmid }, (worker) =>
    make(worker, createOptions, complete),
  );
}

const RESTORE = ['archive', 'bwlimit', 'force', 'import-working-storage', 'live-restore', 'unique'];

export const createCommand: CommandDeclaration = {
  words: ['create'],
  implementedBy: 'PVE::API2::Qemu',
  arguments: [{ ...vmidArgument, candidates: () => [], description: 'ID of the new VM.' }],
  options: [
    ...settingOptions,
    { name: 'ha-managed', type: 'boolean', description: 'Also add the VM as an HA resource.' },
    poolOption,
    { name: 'start', type: 'boolean', description: 'Start the VM after creating it.' },
    { ...storageArgument, description: 'Storage to use for disks that do not specify a storage.' },
    ...RESTORE.map((name) => unsimulatedOption(name)),
  ],
  description: 'Create a VM.',
  run: createInPool('vmid', create),
};
