/** Parses volume ids such as `vmdata:vm-100-disk-0`. */
import type { VolumeId } from './types.ts';

/** The storage part, such as `vmdata`. */
export function storageOf(volume: VolumeId): string {
  return volume.slice(0, volume.indexOf(':'));
}

/** The base volume of a linked clone: `base-900-disk-0` for `vmdata:base-900-disk-0/vm-100-disk-0`. */
export function baseOf(volume: VolumeId): string | undefined {
  return /^[^:]+:(base[^/]*)\//.exec(volume)?.[1];
}

/** The VMID in the volume's name. */
export function ownerOf(volume: VolumeId): string | undefined {
  return /[:/](?:vm|base|subvol|basevol)-(\d+)-[^/]*$/.exec(volume)?.[1];
}
