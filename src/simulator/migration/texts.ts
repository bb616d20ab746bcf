/** Error messages and durations of migrations, in the wording of Proxmox VE. */

import type { GuestKind } from '../guests/kinds.ts';
import { missingConfigText } from '../guests/texts.ts';
import type { Vmid } from '../guests/types.ts';
import { mountType } from '../guests/volumes.ts';
import { storageRefusalText } from '../storage/texts.ts';
import type { MigrationBlocker, MigrationRefusal } from './blockers.ts';

/** The error message for a refused migration. */
export function migrationRefusalText(
  host: string,
  kind: GuestKind,
  vmid: Vmid,
  refusal: MigrationRefusal,
): string {
  switch (refusal.rule) {
    case 'migration.no-config':
      return missingConfigText(host, kind, vmid);
    case 'migration.no-quorum':
      return 'cluster not ready - no quorum?';
    case 'migration.locked':
      return `${kind.noun} is locked (${refusal.lock})`;
    case 'migration.storage-not-there':
      return storageRefusalText(refusal.cause);
    case 'migration.not-a-replication-target':
      return (
        `Cannot live-migrate replicated VM to node '${refusal.node}' - not a replication target. ` +
        `Use 'force' to override.`
      );
  }
}

/** The error that ends the task. */
export function blockerText(blocker: MigrationBlocker): string {
  switch (blocker.rule) {
    case 'migration.device':
      return `can't migrate VM which uses local devices: ${blocker.keys.join(', ')}`;
    case 'migration.bind-mount':
      return `cannot migrate local ${mountType(blocker.path)} mount point '${blocker.key}'`;
    case 'migration.job-in-removal':
      return 'refusing to migrate replicated VM whose replication job is marked for removal';
  }
}

/** The log line of a migration that fails before it has begun, without its timestamp. */
export function abortedText(lastedMs: number, error: string): string {
  return `ERROR: migration aborted (duration ${clockDuration(lastedMs)}): ${error}`;
}

/** Formats a duration, for example as `00:01:13`. */
export function clockDuration(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60]
    .map((part) => String(part).padStart(2, '0'))
    .join(':');
}
