/** Backup archive handling shared by `qmrestore` and `pct restore`. */
import { type Backup, readBackup } from '#simulator/guests/backup.ts';
import { clusterGuests, type GuestConfig } from '#simulator/guests/config.ts';
import type { GuestKind } from '#simulator/guests/kinds.ts';
import { newMacAddress } from '#simulator/guests/network-card.ts';
import { isNetworkCard } from '#simulator/settings/guest-options.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { storageRefusalText } from '#simulator/storage/texts.ts';
import { findVolume, volumesOf } from '#simulator/storage/volumes.ts';
import { readFile } from '../../files.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process } from '../../types.ts';

export interface Archive {
  readonly path: string;
  readonly backup: Backup;
}

/**
 * Opens a backup by path or volume ID (`local:backup/…`).
 * @throws PveError if it is missing or for another guest type
 */
export function openArchive(process: Process, { type }: GuestKind, name: string): Archive {
  const { ctx, host } = process;
  const isVolume = /^[a-z][\w.-]*:/i.test(name);
  const found = isVolume ? findVolume(ctx.world, host, name) : undefined;
  if (found && !found.ok) return fail(storageRefusalText(found.refusal));
  const path = found?.value.path ?? name;
  const file = readFile(process, path);
  if (!file.ok) return fail(`can't find archive file '${name}'`);
  const backup = path.includes(`vzdump-${type}-`) ? readBackup(file.value) : undefined;
  return backup?.type === type
    ? { path, backup }
    : fail(`ERROR: couldn't determine archive info from '${name}'`);
}

/**
 * Whether the restore overwrites an existing guest.
 * @throws PveError if the VMID is taken and the restore is not forced, or that guest has another node or type
 */
export function checkOverwrite(
  { ctx, host }: Process,
  { noun, type }: GuestKind,
  vmid: string,
  isForced: boolean,
): boolean {
  const taken = clusterGuests(ctx.world, host).find((guest) => guest.vmid === vmid);
  if (taken === undefined) return false;
  if (isForced && taken.node === host && taken.type === type) return true;
  const other = taken.type === 'qemu' ? 'VM' : 'CT';
  return fail(`unable to restore ${noun} ${vmid} - ${other} ${vmid} already exists on node '${taken.node}'`);
}

/** The backup's configuration without lock, parent snapshot and unused disks. `isUnique` assigns new MAC addresses. */
export function restoredSettings({ ctx, host }: Process, { config }: Backup, isUnique: boolean): GuestConfig {
  const { lock: _, parent: _parent, ...kept } = config;
  const settings = Object.entries(kept)
    .filter(([key]) => !/^unused\d+$/.test(key))
    .map(([key, value]) => {
      if (!isUnique || !isNetworkCard(key)) return [key, value];
      return [key, value.replace(/(?:[0-9A-F]{2}:){5}[0-9A-F]{2}/i, newMacAddress(ctx, host))];
    });
  return Object.fromEntries(settings);
}

/** Backups of this kind that this node has, for completion. */
export function archivesOf({ ctx, host }: Pick<Process, 'ctx' | 'host'>, { type }: GuestKind): string[] {
  return storagesOf(ctx.world, host)
    .flatMap((storage) => volumesOf(ctx.world, host, storage))
    .flatMap(({ id, content }) => (content === 'backup' && id.includes(`vzdump-${type}-`) ? [id] : []));
}
