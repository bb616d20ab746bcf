/** The state of one guest's backup, and helpers shared by VMs and containers. */

import type { SavedVolume } from '#simulator/guests/backup.ts';
import type { GuestConfigFile } from '#simulator/guests/config-text.ts';
import { attachedDisks, type GuestDisk, rootFirst } from '#simulator/guests/disks.ts';
import type { GuestKind } from '#simulator/guests/kinds.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { optionProperties } from '#simulator/settings/guest-options.ts';
import { isOn } from '#simulator/settings/values.ts';
import type { Process } from '../../types.ts';

export type Mode = 'snapshot' | 'suspend' | 'stop';

export interface BackupJob {
  readonly worker: Process;
  readonly kind: GuestKind;
  readonly vmid: string;
  readonly text: GuestConfigFile;
  readonly mode: Mode;
  readonly isRunning: boolean;
  /** Bandwidth limit in bytes per second; Infinity if there is none. */
  readonly limit: number;
  /** Path of the archive. */
  readonly archive: string;
  /** Returns whether the task has been killed with SIGKILL, in which case cleanup is skipped. */
  readonly isKilled: () => boolean;
  /** Writes the archive and prunes older backups. @throws PveError when the disk is full */
  readonly finishArchive: (volumes: readonly SavedVolume[]) => void;
  /** Adds a line to the log. */
  readonly logLine: (line: string, level?: 'INFO' | 'ERROR') => void;
}

/** The disks to back up. Container mount points opt in with `backup=1`; other disks opt out with `backup=0`. */
export function includedDisks({ kind, text }: Pick<BackupJob, 'kind' | 'text'>): readonly GuestDisk[] {
  return rootFirst(attachedDisks(text.config)).filter(({ key }) =>
    isOn(optionProperties(key, text.config[key], kind.type).backup ?? '1'),
  );
}

/** Logs the mode actually used, after any fallback. */
export function logMode({ worker: { ctx, host }, limit, logLine }: BackupJob, mode: Mode): void {
  logLine(`backup mode: ${mode}`);
  const unit = isPveAtLeast(ctx.world.os[host], '8') ? 'KiB/s' : 'KB/s';
  if (Number.isFinite(limit)) logLine(`bandwidth limit: ${limit / 1024} ${unit}`);
  logLine('ionice priority: 7');
}
