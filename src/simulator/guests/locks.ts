/** The lock files that guard a guest, and the `lock` setting of its configuration. */

import type { Context } from '../kernel/types.ts';
import { isHeld, LOCK_LINES, type LockRequest, lockTimeoutText } from '../os/locks.ts';
import { commitFile } from '../pmxcfs/replicate.ts';
import { isOn } from '../settings/values.ts';
import { clusterGuests, findGuest, guestConfig, guestConfigFile, guestPath } from './config.ts';
import { formatGuestConfigFile, withLock } from './config-text.ts';
import type { GuestKind } from './kinds.ts';
import { type GuestResult, startGuest } from './lifecycle.ts';
import type { GuestsWorld, Vmid } from './types.ts';

/** The time that Proxmox VE waits for a lock file unless the caller chooses another. */
const DEFAULT_TIMEOUT_S = 10;

/** The lock file of a guest's configuration. Every change to the guest takes it, and some keep it while they run. */
export function configLock({ type }: GuestKind, vmid: Vmid, timeoutS = DEFAULT_TIMEOUT_S): LockRequest {
  const name =
    type === 'qemu' ? `/var/lock/qemu-server/lock-${vmid}.conf` : `/run/lock/lxc/pve-config-${vmid}.lock`;
  return { name, timeoutS };
}

/** The lock file that keeps a guest's migration, replication, rollback and snapshot deletion apart. */
export function migrationLock(vmid: Vmid, timeoutS = DEFAULT_TIMEOUT_S): LockRequest {
  return { name: `/var/lock/pve-manager/pve-migrate-${vmid}`, timeoutS };
}

/** A node runs one backup job at a time. The next waits for up to 180 minutes. */
export const BACKUP_LOCK: LockRequest = { name: '/var/run/vzdump.lock', timeoutS: 180 * 60 };

/** The name under which a backup holds the QEMU process that copies a VM's disks, even if the VM is stopped. */
export const backupProcessLock = (vmid: Vmid) => `kvm:${vmid}`;

/**
 * Starts a guest unless it is locked, as without `--skiplock`. A container with the lock `mounted` may start, and so
 * may a VM whose backup is running.
 */
export function startUnlockedGuest<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  vmid: Vmid,
): GuestResult {
  const type = findGuest(ctx.world, host, vmid)?.type ?? 'qemu';
  const lock = guestConfig(ctx.world, host, type, vmid)?.lock;
  return !lock || (type === 'lxc' && lock === 'mounted') || isHeld(ctx.world, host, backupProcessLock(vmid))
    ? startGuest(ctx, host, vmid)
    : { ok: false, reason: 'locked', lock };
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

/** The message that `startall` prints, instead of removing the locks, while a backup is running. */
export const BACKUP_BUSY_MESSAGE = `${LOCK_LINES.blocked}\n${lockTimeoutText(BACKUP_LOCK)}`;
