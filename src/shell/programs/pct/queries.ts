/** The read-only subcommands of `pct`, including `list` and `df`. */
import { attachedDisks } from '#simulator/guests/disks.ts';
import { CT } from '#simulator/guests/kinds.ts';
import { findVolume } from '#simulator/storage/volumes.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError } from '../../pve-cli/errors.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { rowOfSource } from '../core/df-rows.ts';
import { localVmids, requireGuest, vmidArgument } from '../guest/guest-helpers.ts';
import { configCommand, pendingChangesCommand, statusCommand, statusOf } from '../guest/queries.ts';

function row(vmid: string, status: string, lock: string, name: string): string {
  return `${vmid.padEnd(10)} ${status.padEnd(10)} ${lock.padEnd(12)} ${name.padEnd(20)}\n`;
}

function list(process: Process): number {
  const vmids = localVmids(process, CT);
  if (vmids.length === 0) return 0;
  process.out(row('VMID', 'Status', 'Lock', 'Name'));
  for (const vmid of vmids) {
    const { lock = '', hostname = `CT${vmid}` } = requireGuest(process, CT, vmid);
    process.out(row(vmid, statusOf(process, vmid), lock, hostname));
  }
  return 0;
}

/** Formats a size with a binary unit, such as `7.5G`. */
function sizeText(bytes: number): string {
  let [size, unit] = [bytes, -1];
  for (; size >= 1024 && unit < 3; unit++) size /= 1024;
  return unit < 0 ? String(size) : `${size.toFixed(1)}${'KMGT'.charAt(unit)}`;
}

function showSpace(process: Process, vmid: string): number {
  const { ctx, host } = process;
  const rows = attachedDisks(requireGuest(process, CT, vmid)).flatMap(({ key, volume, options }) => {
    const found = findVolume(ctx.world, host, volume);
    const space = found.ok ? rowOfSource(process, found.value.device ?? found.value.path) : undefined;
    if (!space) return [];
    const all = space.usedBytes + space.freeBytes;
    const sizes = [all, space.usedBytes, space.freeBytes].map(sizeText);
    return [[key, volume, ...sizes, (space.usedBytes / all).toFixed(1), options.mp ?? '/']];
  });
  const table = [['MP', 'Volume', 'Size', 'Used', 'Avail', 'Use%', 'Path'], ...rows];
  const widths = [0, 1, 2, 3, 4, 5].map((column) => Math.max(...table.map((r) => r[column]?.length ?? 0)));
  for (const cells of table) {
    const words = cells.map((cell, column) =>
      column < 2 ? cell.padEnd(widths[column] ?? 0) : cell.padStart(widths[column] ?? 0),
    );
    process.out(`${words.join(' ')}\n`);
  }
  return 0;
}

export const queryCommands: readonly CommandDeclaration[] = [
  {
    words: ['list'],
    implementedBy: 'PVE::API2::LXC',
    arguments: [],
    options: [],
    description: 'List the containers on this node.',
    run: (process) => catchPveError(process, () => syncProgram(() => list(process))),
  },
  configCommand(CT),
  pendingChangesCommand(CT),
  statusCommand(CT),
  {
    words: ['df'],
    implementedBy: 'PVE::CLI::pct',
    arguments: [vmidArgument(CT)],
    options: [],
    description: "Show the disk usage of a container's volumes.",
    run: (process, { text }) =>
      catchPveError(process, () => syncProgram(() => showSpace(process, text.vmid ?? ''))),
  },
];
