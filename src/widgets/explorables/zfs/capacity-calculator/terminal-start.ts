/** The ZFS sandbox setup for the capacity calculator's terminal link. */

import { writeCommand } from '#course/models/capacity-calculator/command-line.ts';
import type { Design } from '#course/models/pool-setup/design.ts';
import { isData } from '#course/models/pool-setup/purpose.ts';
import type { ZfsSandboxStart } from '../../../workbench/scene/zfs-sandbox-link.ts';

/** Returns the available disks and the command that creates the pool; undefined while there is no data vdev. */
export function capacityStart(design: Design): ZfsSandboxStart | undefined {
  if (!design.vdevs.some(isData)) return undefined;
  return { bench: { version: design.version, disks: design.rack }, lines: [writeCommand(design)] };
}
