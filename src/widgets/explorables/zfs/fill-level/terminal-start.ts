/** The terminal that begins with the pool that is filled here. */

import { diskBytes } from '../../../../course/models/fill-level/model.ts';
import type { BenchStart } from '../../../workbench/scene/bench-link.ts';

export const fillStart: BenchStart = {
  bench: { version: '2.4', disks: [diskBytes] },
  lines: ['zpool create -o ashift=12 tank sda'],
};
