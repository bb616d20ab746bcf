/** Argument declarations, output and precondition checks for commands that take a storage or volume. */
import { activateStorage } from '#simulator/storage/activate.ts';
import { isForNode, storagesOf, usableStorage } from '#simulator/storage/config.ts';
import type { Storage, VolumeId } from '#simulator/storage/types.ts';
import { findGuestDisk, volumesOf } from '#simulator/storage/volumes.ts';
import { fail } from '../../pve-cli/errors.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import type { Process } from '../../types.ts';

type HostContext = Pick<Process, 'ctx' | 'host'>;

export const STORAGE_ID = /^[a-z][a-z0-9\-_.]*[a-z0-9]$/i;

function usableStorages({ ctx, host }: HostContext): readonly Storage[] {
  return storagesOf(ctx.world, host).filter((storage) => !storage.isDisabled && isForNode(storage, host));
}

/** The argument that names a storage. */
export const storageArgument = {
  name: 'storage',
  type: 'string',
  refuse: (id: string) =>
    STORAGE_ID.test(id) ? undefined : `invalid format - storage ID '${id}' contains illegal characters`,
  candidates: (where: HostContext) => usableStorages(where).map(({ id }) => id),
  description: 'Name of the storage.',
} as const;

/** The argument that names a volume. */
export const volumeArgument = {
  name: 'volume',
  type: 'string',
  candidates: (where: HostContext) =>
    usableStorages(where).flatMap((storage) =>
      volumesOf(where.ctx.world, where.host, storage).map(({ id }) => id),
    ),
  description: 'Volume ID in the form STORAGE:NAME, such as vmdata:vm-100-disk-0.',
} as const;

/** Prints the storage tool's output for a newly created volume, if there is any. */
export function printVolumeCreated(
  { ctx, host, out }: Pick<Process, 'ctx' | 'host' | 'out'>,
  id: VolumeId,
): void {
  const disk = findGuestDisk(ctx.world, host, id);
  const line = disk.ok && disk.value.plugin.madeLine?.(disk.value.volume);
  if (line) out(`${line}\n`);
}

/** Prints the storage tool's output for a resized volume, if there is any. */
export function printVolumeResized(
  { ctx, host, out }: Pick<Process, 'ctx' | 'host' | 'out'>,
  id: VolumeId,
): void {
  const disk = findGuestDisk(ctx.world, host, id);
  const line = disk.ok && disk.value.plugin.resizedLine;
  if (line) out(`${line}\n`);
}

/**
 * Activates and returns the named storage.
 * @throws PveError if it cannot be used on this node
 */
export function requireStorage(process: Pick<Process, 'ctx' | 'host' | 'err'>, id: string): Storage {
  const { ctx, host } = process;
  const found = valueOrFail(usableStorage(ctx.world, host, id));
  const obstacle = activateStorage(ctx, host, found);
  if (!obstacle) return found;
  for (const warning of obstacle.warnings) process.err(`${warning}\n`);
  return fail(obstacle.problem);
}
