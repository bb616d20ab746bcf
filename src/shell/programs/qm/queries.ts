/** `qm list`, `status`, `config`. */
import { type GuestConfig, guestMemoryBytes } from '#simulator/guests/config.ts';
import { VM } from '#simulator/guests/kinds.ts';
import { runningGuest } from '#simulator/guests/lifecycle.ts';
import { bootDisk } from '#simulator/guests/vm-boot.ts';
import { readSize } from '#simulator/zfs/parse-size.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError } from '../../pve-cli/errors.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import {
  configCommand,
  detailedStatusOf,
  pendingChangesCommand,
  statusCommand,
  statusOf,
} from '../guest/queries.ts';
import { localVmIds, requireVm } from './vm-helpers.ts';

const MIB = 2 ** 20;
const GIB = 2 ** 30;

/** The configured size of the boot disk in GiB. */
function bootDiskText(config: GuestConfig): string {
  const size = readSize(bootDisk(config)?.options.size ?? '');
  return (size.ok ? Number(size.value) / GIB : 0).toFixed(2);
}

function row(cells: readonly [string, string, string, string, string, string]): string {
  const [vmid, name, status, memory, disk, pid] = cells;
  return `${vmid.padStart(10)} ${name.padEnd(20)} ${status.padEnd(10)} ${memory.padEnd(10)} ${disk.padStart(12)} ${pid.padEnd(10)}\n`;
}

function showList(process: Process, isFull: boolean): number {
  const { ctx, host, out } = process;
  const vms = localVmIds(process);
  if (vms.length === 0) return 0;
  out(row(['VMID', 'NAME', 'STATUS', 'MEM(MB)', 'BOOTDISK(GB)', 'PID']));
  const status = isFull ? detailedStatusOf : statusOf;
  for (const vmid of vms) {
    const config = requireVm(process, vmid);
    const memory = String(guestMemoryBytes(config) / MIB);
    const pid = String(runningGuest(ctx.world, host, vmid)?.pid ?? 0);
    out(row([vmid, config.name ?? `VM ${vmid}`, status(process, vmid), memory, bootDiskText(config), pid]));
  }
  return 0;
}

export const queryCommands: readonly CommandDeclaration[] = [
  {
    words: ['list'],
    implementedBy: 'PVE::API2::Qemu',
    arguments: [],
    options: [
      {
        name: 'full',
        type: 'boolean',
        description: 'Query each running VM for its exact status, such as paused.',
      },
    ],
    description: 'List the VMs on this node.',
    run: (process, { text: { full } }) =>
      catchPveError(process, () => syncProgram(() => showList(process, full === '1'))),
  },
  statusCommand(VM),
  configCommand(VM),
  pendingChangesCommand(VM),
];
