/** Handles the `lock` setting of a guest's configuration when the guest is started. */
import type { Context } from '../kernel/types.ts';
import { commitFile } from '../pmxcfs/replicate.ts';
import { isOn } from '../settings/values.ts';
import { clusterGuests, findGuest, guestConfig, guestConfigFile, guestPath } from './config.ts';
import { formatGuestConfigFile, withLock } from './config-text.ts';
import { type GuestResult, startGuest } from './lifecycle.ts';
import type { GuestsWorld, Vmid } from './types.ts';

/** Starts a guest unless it is locked, as without `--skiplock`. A container with the lock `mounted` may start. */
export function startUnlockedGuest<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  vmid: Vmid,
): GuestResult {
  const type = findGuest(ctx.world, host, vmid)?.type ?? 'qemu';
  const lock = guestConfig(ctx.world, host, type, vmid)?.lock;
  const isFree = lock === undefined || (type === 'lxc' && lock === 'mounted');
  return isFree ? startGuest(ctx, host, vmid) : { ok: false, reason: 'locked', lock };
}

/**
 * The first step of `startall`: removes the backup locks of all guests of the node, including HA guests. Returns a
 * warning for each. The host must have quorum, and no backup may be running.
 */
export function removeBackupLocks<W extends GuestsWorld>(ctx: Context<W>, host: string): readonly string[] {
  return clusterGuests(ctx.world, host).flatMap(({ vmid, type }) => {
    const found = guestConfigFile(ctx.world, host, type, vmid);
    if (found?.config.lock !== 'backup' || isOn(found.config.template)) return [];
    const text = formatGuestConfigFile(type, withLock(found, undefined));
    commitFile(ctx, host, guestPath(host, type, vmid), text, text);
    return [`removed left over backup lock from '${vmid}'!`];
  });
}

export function isBackupRunning({ tasks }: GuestsWorld, host: string): boolean {
  return tasks[host]?.some(({ upid }) => upid.includes(':vzdump:')) === true;
}

/** The message that `startall` prints, instead of removing the locks, while a backup is running. */
export const BACKUP_BUSY_MESSAGE =
  "trying to acquire lock...\ncan't lock file '/var/run/vzdump.lock' - got timeout";
