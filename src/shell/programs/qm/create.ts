/** `qm create` */

import type { GuestConfig } from '../../../simulator/guests/config.ts';
import { VM } from '../../../simulator/guests/kinds.ts';
import { completeVm } from '../../../simulator/guests/new-vm.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchFailure, Failure, fail } from '../../pve-cli/failure.ts';
import { pendingOption } from '../../pve-cli/pending.ts';
import { asTask } from '../../pve-cli/worker.ts';
import type { Process, Run } from '../../types.ts';
import { intoPool, poolOption } from '../guest/pool.ts';
import { startHere } from '../guest/running.ts';
import { requireFreeVmid } from '../guest/words.ts';
import { storageArgument } from '../pvesm/words.ts';
import { keptSettings } from './cloudinit-settings.ts';
import { checkDisks, completeCards, makeDisks, withoutAlias } from './devices.ts';
import { handToHa, requireQuorum, vmidArgument, writeVm } from './guest-words.ts';
import { settingOptions } from './settings.ts';

/** Options that control creation and are not stored as settings. */
interface Manner {
  readonly vmid: string;
  readonly storage?: string;
  readonly isStarted: boolean;
  readonly isHaManaged: boolean;
}

function* make(worker: Process, { vmid, storage, ...manner }: Manner, settings: GuestConfig): Run {
  const { ctx, host } = worker;
  try {
    const config = makeDisks(worker, { vmid, settings, ...(storage === undefined ? {} : { storage }) });
    writeVm(ctx, host, vmid, completeVm(ctx, host, config));
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    fail(`unable to create VM ${vmid} - ${error.message}`);
  }
  if (manner.isHaManaged) {
    worker.out('Add as HA resource\n');
    yield* handToHa(worker, `add vm:${vmid} --state ${manner.isStarted ? 'started' : 'stopped'}`);
  }
  if (!manner.isStarted) return 0;
  worker.out('Execute autostart\n');
  return manner.isHaManaged ? 0 : yield* startHere(worker, VM, vmid);
}

function* create(process: Process, { text }: Parameters): Run {
  const { vmid = '', storage, start, 'ha-managed': managed, pool: _, ...typed } = text;
  yield* waitForDelivery(process.ctx, process.host);
  const settings = keptSettings(process, withoutAlias(typed));
  requireQuorum(process);
  const manner = {
    vmid,
    ...(storage === undefined ? {} : { storage }),
    isStarted: start === '1',
    isHaManaged: managed === '1',
  };
  checkDisks(process, { ...manner, settings });
  const complete = completeCards(process, settings);
  requireFreeVmid(process, VM, vmid);
  return yield* asTask(process, { tool: 'qm', type: 'qmcreate', id: vmid }, (worker) =>
    make(worker, manner, complete),
  );
}

const RESTORE = ['archive', 'bwlimit', 'force', 'import-working-storage', 'live-restore', 'unique'];

export const createCommand: CommandDeclaration = {
  words: ['create'],
  implementedBy: 'PVE::API2::Qemu',
  arguments: [{ ...vmidArgument, candidates: () => [], description: 'Number of the new VM.' }],
  options: [
    ...settingOptions,
    { name: 'ha-managed', type: 'boolean', description: 'Let HA look after it.' },
    poolOption,
    { name: 'start', type: 'boolean', description: 'Start it then.' },
    { ...storageArgument, description: 'Where its disks go that name no storage.' },
    ...RESTORE.map((name) => pendingOption(name)),
  ],
  description: 'Make a VM.',
  run: (process, parameters) =>
    catchFailure(process, () => {
      const { vmid = '', pool } = parameters.text;
      return intoPool(process, vmid, pool, () => create(process, parameters));
    }),
};
