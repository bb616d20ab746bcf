/** Removing volumes of VMs. */
import type { GuestConfigFile } from '#simulator/guests/config-text.ts';
import { isInSnapshot } from '#simulator/guests/snapshots.ts';
import { freeVolume } from '#simulator/storage/allocate.ts';
import { storageRefusalText } from '#simulator/storage/texts.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process } from '../../types.ts';

/**
 * Frees volumes that a VM no longer uses.
 * @throws PveError if a snapshot still needs one
 */
export function freeVolumes(
  { ctx, host }: Process,
  text: GuestConfigFile,
  volumes: readonly VolumeId[],
): void {
  for (const volume of volumes) {
    if (isInSnapshot(text, volume)) fail(`unable to delete '${volume}' - volume is still in use (snapshot?)`);
    const gone = freeVolume(ctx, host, volume);
    // A missing volume counts as removed.
    if (!gone.ok && gone.refusal.rule !== 'volume.missing') fail(storageRefusalText(gone.refusal));
  }
}
