/** The terminal that begins with the design. */

import { writeCommand } from '../../../../course/models/pool-design/command-line.ts';
import type { Design } from '../../../../course/models/pool-design/design.ts';
import type { BenchStart } from '../../../workbench/scene/bench-link.ts';

/** The rack's disks and the command that makes the pool; undefined while there is no vdev. */
export function builderStart(design: Design): BenchStart | undefined {
  if (design.vdevs.length === 0) return undefined;
  return { bench: { version: design.version, disks: design.rack }, lines: [writeCommand(design)] };
}
