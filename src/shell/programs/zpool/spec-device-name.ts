/** Display names for the devices in a vdev specification. */
import type { DeviceSpec } from '#simulator/zfs/vdev/spec.ts';

/** A device's name without its /dev directory. Files keep their full path. */
export function specDeviceName({ path }: DeviceSpec): string {
  return path.replace(/^\/dev\/(?:disk\/by-id\/)?/, '');
}
