/** Allocates container volumes and prints the corresponding output of `pct`. */
import { imageTreeOn, makeContainerDisk, type NewDisk } from '#simulator/guests/container-disk.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { findVolume } from '#simulator/storage/volumes.ts';
import type { FilesToUnpack } from '#simulator/zfs/dataset/unpack.ts';
import { mountedImage } from '../../loop-devices.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import type { Process } from '../../types.ts';
import { newFileSystemText } from '../block/ext4-text.ts';
import { printVolumeCreated } from '../pvesm/arguments.ts';

/**
 * Creates a volume containing `files` and returns its id.
 * @throws PveError
 */
export function newContainerDisk(process: Process, wanted: NewDisk, files: FilesToUnpack): VolumeId {
  const { ctx, host, out } = process;
  const made = valueOrFail(makeContainerDisk(ctx, host, wanted, files));
  const image = imageTreeOn(ctx.world, host, made);
  if (image) {
    printVolumeCreated(process, made);
    const volume = findVolume(ctx.world, host, made);
    const device = volume.ok ? volume.value.device : undefined;
    // The output of `rbd map`.
    if (device) out(`${mountedImage(ctx.world, host, device)?.device}\n`);
    out(newFileSystemText(wanted.sizeBytes, image.uuid));
  }
  return made;
}
