/** Backup retention (`prune-backups`): parses the policy and selects the backups to keep. */

import { valueError } from '#simulator/settings/check.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import { PRUNE_BACKUPS } from '#simulator/settings/retention.ts';
import type { Storage, VolumeId } from '#simulator/storage/types.ts';
import { volumesOf } from '#simulator/storage/volumes.ts';
import type { Process } from '../../types.ts';

/**
 * A retention policy: the number of backups to keep under each rule, e.g. `{ 'keep-last': 3 }`. If no count is above
 * 0, all backups are kept.
 */
export type Retention = Readonly<Record<string, number>>;

const DAY_MS = 86_400_000;

/**
 * Returns the number of a timestamp's week since 1970. Weeks begin on Monday; the offset of 3 days is there because 1
 * January 1970 was a Thursday.
 */
function weekOf(stamp: string): string {
  const [year = 0, month = 1, day = 1] = stamp.slice(0, 10).split('_').map(Number);
  return String(Math.floor((Date.UTC(year, month - 1, day) / DAY_MS + 3) / 7));
}

/** Maps a backup's timestamp (`2026_11_22-07_00_12`) to its period under each rule, shortest period first. */
const SPANS = {
  'keep-last': (stamp: string) => stamp,
  'keep-hourly': (stamp: string) => stamp.slice(0, 13),
  'keep-daily': (stamp: string) => stamp.slice(0, 10),
  'keep-weekly': weekOf,
  'keep-monthly': (stamp: string) => stamp.slice(0, 7),
  'keep-yearly': (stamp: string) => stamp.slice(0, 4),
} as const;

export const RETENTION_NAMES: readonly string[] = ['keep-all', ...Object.keys(SPANS)];

/** Parses a policy such as `keep-last=3,keep-daily=7`. */
export function readRetention(text: string): Retention {
  const pairs = Object.entries(readProperties(text, PRUNE_BACKUPS.format));
  return Object.fromEntries(pairs.map(([name, count]) => [name, Number(count)]));
}

/** Formats a policy for the log, e.g. `keep-daily=7, keep-last=3`. */
export function retentionText(retention: Retention): string {
  return Object.entries(retention)
    .map(([name, count]) => `${name}=${count}`)
    .sort()
    .join(', ');
}

/** Returns Proxmox VE's error message for an invalid policy; undefined for a valid one. */
export function validateRetention(text: string): string | undefined {
  return valueError(PRUNE_BACKUPS, text, 'prune-backups');
}

export function keepsAll(retention: Retention): boolean {
  return Boolean(retention['keep-all']) || !Object.values(retention).some((count) => count > 0);
}

export interface MarkedBackup {
  readonly id: VolumeId;
  readonly type: string;
  readonly vmid: string;
  /** The creation timestamp from the file name. */
  readonly stamp: string;
  readonly isKept: boolean;
}

/** Selects the timestamps to keep for one guest. Each rule considers what earlier rules left, newest first. */
function keptStamps(stamps: readonly string[], retention: Retention): ReadonlySet<string> {
  if (keepsAll(retention)) return new Set(stamps);
  const kept = new Set<string>();
  const gone = new Set<string>();
  for (const [name, spanOf] of Object.entries(SPANS)) {
    const covered = new Set([...kept].map(spanOf));
    const taken = new Set<string>();
    for (const stamp of stamps.toSorted().reverse()) {
      const span = spanOf(stamp);
      if (kept.has(stamp) || gone.has(stamp) || covered.has(span)) continue;
      if (taken.has(span)) {
        gone.add(stamp);
        continue;
      }
      if (taken.size >= (retention[name] ?? 0)) break;
      taken.add(span);
      kept.add(stamp);
    }
  }
  return kept;
}

/** Lists a storage's backups by guest, oldest first, each marked as kept or not. */
export function markBackups(
  { ctx, host }: Pick<Process, 'ctx' | 'host'>,
  storage: Storage,
  retention: Retention,
  wanted: { readonly vmid?: string; readonly type?: string } = {},
): readonly MarkedBackup[] {
  const backups = volumesOf(ctx.world, host, storage).flatMap(({ id }) => {
    const [, type, vmid, stamp] = /:backup\/vzdump-(qemu|lxc)-(\d+)-([\d_-]+)\./.exec(id) ?? [];
    return type === undefined || vmid === undefined || stamp === undefined ? [] : [{ id, type, vmid, stamp }];
  });
  const groups = Map.groupBy(backups, ({ type, vmid }) => `${type}/${vmid}`);
  const marked = [...groups.values()].flatMap((group) => {
    const kept = keptStamps(
      group.map(({ stamp }) => stamp),
      retention,
    );
    return group.map((backup) => ({ ...backup, isKept: kept.has(backup.stamp) }));
  });
  return marked
    .filter(({ vmid }) => wanted.vmid === undefined || vmid === wanted.vmid)
    .filter(({ type }) => wanted.type === undefined || type === wanted.type)
    .sort((a, b) => Number(a.vmid) - Number(b.vmid) || (a.stamp < b.stamp ? -1 : 1));
}
