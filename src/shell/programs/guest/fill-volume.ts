/** Times the single write that stands for a long copy, so that a copy that does not fit fails part of the way. */
import { usableStorage } from '#simulator/storage/config.ts';
import { storageStatus } from '#simulator/storage/status.ts';
import type { Process } from '../../types.ts';

/** The progress, from 1 to 100 percent, at which `bytes` are either written or have used up the storage's free space. */
export function percentThatFits({ ctx, host }: Process, id: string, bytes: number): number {
  const storage = usableStorage(ctx.world, host, id);
  const free = storage.ok ? storageStatus(ctx.world, host, storage.value).availableBytes : 0;
  return bytes <= free ? 100 : Math.max(1, Math.ceil((100 * free) / bytes));
}
