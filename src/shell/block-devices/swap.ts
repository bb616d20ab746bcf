/** The swap space of a host. */
import type { World } from '#simulator/cluster.ts';
import { blockNode } from './nodes.ts';

/** The page size. The first page of a swap area holds its header and is not usable. */
const PAGE_BYTES = 4096;

interface Swap {
  /** The device node, such as `/dev/dm-0`. */
  readonly path: string;
  readonly bytes: number;
  /** Always -2, the kernel's default priority for the first swap area. */
  readonly priority: -2;
}

/** Returns the host's swap area; undefined if it has none. */
export function swapOf(world: World, host: string): Swap | undefined {
  const node = blockNode(world, host, world.hardware.hosts[host]?.systemDisk?.swap ?? '');
  return node && { path: node.path, bytes: node.sizeBytes - PAGE_BYTES, priority: -2 };
}

const NAME_WIDTH = 40;

/** Formats the content of `/proc/swaps`. */
export function swapsText(world: World, host: string, usedBytes: number): string {
  const heading = 'Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n';
  const swap = swapOf(world, host);
  if (!swap) return heading;
  const { path, bytes, priority } = swap;
  return `${heading}${path.padEnd(NAME_WIDTH)}partition\t${bytes / 1024}\t\t${Math.floor(usedBytes / 1024)}\t\t${priority}\n`;
}
