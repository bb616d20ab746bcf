/** `pvesm status`: the state and usage of each storage on this node. */

import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { splitList } from '#simulator/settings/values.ts';
import { activateStorage } from '#simulator/storage/activate.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { isShared } from '#simulator/storage/plugins.ts';
import { type StorageStatus, storageStatuses } from '#simulator/storage/status.ts';
import { importStoragePools } from '#simulator/storage/zfspool/import.ts';
import { clusterNodes, validateNodeName } from '../../pve-cli/cluster-nodes.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { ignoredOption } from '../../pve-cli/unsimulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { storageArgument } from './arguments.ts';

const KIB = 1024;
const SIZES = ['Total', 'Used', 'Available'];

function row(name: string, cells: readonly string[], percent: string, nameWidth: number): string {
  const [type = '', status = '', ...sizes] = cells;
  const columns = [type.padStart(10), status.padStart(10), ...sizes.map((size) => size.padStart(15))];
  return `${name.padEnd(nameWidth)} ${columns.join(' ')} ${percent.padStart(8)}\n`;
}

function percentOf({ state, usedBytes, totalBytes }: StorageStatus): string {
  if (state === 'disabled') return 'N/A';
  return `${(totalBytes > 0 ? (usedBytes * 100) / totalBytes : 0).toFixed(2)}%`;
}

/**
 * Formats the table of `pvesm status`. `namesUnit` adds "(KiB)" to the size headings, which Proxmox VE 7 and 8 do
 * not.
 */
export function formatStatuses(statuses: readonly StorageStatus[], namesUnit: boolean): string {
  const titles = ['Type', 'Status', ...SIZES.map((size) => (namesUnit ? `${size} (KiB)` : size))];
  const width = Math.max(0, ...statuses.map(({ storage }) => storage.id.length)) + 1;
  const rows = statuses.map((status) => {
    const { storage, state, totalBytes, usedBytes, availableBytes } = status;
    const sizes = [totalBytes, usedBytes, availableBytes].map((bytes) => String(Math.floor(bytes / KIB)));
    return row(storage.id, [storage.type, state, ...sizes], percentOf(status), width);
  });
  return row('Name', titles, '%', width) + rows.join('');
}

interface StatusFilter {
  readonly storage?: string;
  readonly content?: string;
  readonly enabled?: string;
  readonly target?: string;
}

/** Applies the filter options. `--target` selects shared storages that are also available on that node. */
function isWanted(
  { storage, state }: StorageStatus,
  { content, enabled, target, ...wanted }: StatusFilter,
): boolean {
  if (wanted.storage !== undefined && storage.id !== wanted.storage) return false;
  const types = splitList(content);
  if (types.length > 0 && !types.some((type) => storage.content.includes(type))) return false;
  const includesDisabled = enabled !== '1' && types.length === 0 && target === undefined;
  if (state === 'disabled' && !includesDisabled) return false;
  return target === undefined || (isShared(storage) && (storage.nodes?.includes(target) ?? true));
}

function showStatus(process: Process, wanted: StatusFilter): number {
  const { ctx, host, out, err } = process;
  if (wanted.storage !== undefined && !storagesOf(ctx.world, host).some(({ id }) => id === wanted.storage)) {
    fail(`storage '${wanted.storage}' does not exist`);
  }
  importStoragePools(ctx, host);
  const statuses = storageStatuses(ctx.world, host).filter((status) => isWanted(status, wanted));
  for (const { storage, state } of statuses) if (state === 'active') activateStorage(ctx, host, storage);
  for (const problem of statuses.flatMap(({ problems }) => problems)) err(`${problem}\n`);
  out(formatStatuses(statuses, isPveAtLeast(ctx.world.os[host], '9')));
  return 0;
}

export const statusCommand: CommandDeclaration = {
  words: ['status'],
  implementedBy: 'PVE::API2::Storage::Status',
  arguments: [],
  options: [
    {
      name: 'content',
      type: 'string',
      isList: true,
      description: 'List only storages that allow this content type, such as images or backup.',
    },
    ignoredOption('format', 'Also report the image formats that each storage supports.'),
    { name: 'enabled', type: 'boolean', description: 'List only storages that are enabled on this node.' },
    { ...storageArgument, description: 'Show only this storage.' },
    {
      name: 'target',
      type: 'string',
      refuse: validateNodeName,
      candidates: clusterNodes,
      description: 'List only shared storages that are also available on the given node.',
    },
  ],
  description: 'Show the status and usage of each storage as this node sees it.',
  run: (process, { text }) => catchPveError(process, () => syncProgram(() => showStatus(process, text))),
};
