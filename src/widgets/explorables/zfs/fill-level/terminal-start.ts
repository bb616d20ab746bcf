/** The ZFS sandbox setup for the widget's terminal link: the same single-disk pool, still empty. */

import { diskBytes } from '#course/models/fill-level/model.ts';
import type { ZfsSandboxStart } from '../../../workbench/scene/zfs-sandbox-link.ts';

export const fillStart: ZfsSandboxStart = {
  bench: { version: '2.4', disks: [diskBytes] },
  lines: ['zpool create -o ashift=12 tank sda'],
};
