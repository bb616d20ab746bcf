/**
 * Selects the disks of a migration to copy or mirror, and removes the temporary snapshot from which a disk is copied.
 */
import { migrationLock } from '../guests/locks.ts';
import type { Context } from '../kernel/types.ts';
import { holdersOf } from '../os/locks.ts';
import { holdForSend, releaseSendHolds } from '../storage/send-holds.ts';
import { deleteVolumeSnapshot } from '../storage/snapshots.ts';
import type { LocalVolume, Migration, MigrationWorld } from './types.ts';

export const SNAPSHOT = '__migration__';

/** The disks that QEMU mirrors while the VM runs. All others are copied beforehand. */
export function onlineDisks({ volumes, mode }: Migration): readonly LocalVolume[] {
  return mode === 'live' ? volumes.filter(({ use }) => use === 'attached') : [];
}

/** The disk that is copied next, or is being copied. */
export function diskToCopy(migration: Migration): LocalVolume | undefined {
  const online = onlineDisks(migration);
  return migration.volumes.find(
    (disk) => !online.includes(disk) && !disk.isReplicated && disk.copy === undefined,
  );
}

/** The process of the migration's task, which holds the guest's migration lock. */
function workerOf(world: MigrationWorld, { host, vmid }: Migration): number {
  return holdersOf(world, host, migrationLock(vmid).name)[0]?.pid ?? 0;
}

/** Holds the snapshots of the disk whose copy begins. */
export function holdSnapshots(world: MigrationWorld, migration: Migration, { volume }: LocalVolume): void {
  holdForSend(world, migration.host, { pid: workerOf(world, migration) }, { volume, snapshot: SNAPSHOT });
}

/** Deletes the temporary snapshot of the disk being copied. Returns false if there is none. */
export function dropSnapshot<W extends MigrationWorld>(ctx: Context<W>, migration: Migration): boolean {
  const disk = diskToCopy(migration);
  releaseSendHolds(ctx.world, migration.host, workerOf(ctx.world, migration));
  return disk !== undefined && deleteVolumeSnapshot(ctx, migration.host, disk.volume, SNAPSHOT).ok;
}
