/** Detects from pasted `zpool` and `zfs` output how likely it is that the node boots from a pool. */
import { isBootPool, isLikelyBootPool } from '#course/models/expand-pool/boot-pool.ts';
import type { Line } from '../parse/line.ts';
import type { PastedPool } from '../parse/paste.ts';

/** From the weakest to the strongest. A pool with only a `possible` sign lies on partitions, as some data pools do. */
const BOOT_SIGNS = ['none', 'possible', 'likely'] as const;
export type BootSign = (typeof BOOT_SIGNS)[number];

/** These match a line in which the pool's name was replaced by `§`. */
const BOOT_LINES = [
  // `zpool get bootfs`: `sys bootfs sys/ROOT/default local`, and `zpool history`: `zpool set bootfs=sys/os sys`
  /\bbootfs[ =]§/,
  // `zfs list` and `df`: `sys/os 2.1G 97G 2.1G /`
  /^§(?:\/\S+)? .* \/(?:boot)?$/,
  // `zfs get mountpoint`, `zfs mount`, `mount` and `/proc/mounts`: `sys/os on / type zfs`
  /^§(?:\/\S+)? (?:mountpoint |on )?\/(?:boot)?(?: |$)/,
  // `findmnt`: `/ sys/os zfs rw`
  /^\W*\/(?:boot)? §(?:\/\S+)? zfs\b/,
  // `/proc/cmdline`: `root=ZFS=sys/os`
  /\broot=zfs[=:]§/i,
  // Installers keep their boot environments in `sys/ROOT`.
  /^§\/(?:ROOT|BOOT)(?:[/ ]|$)/,
];

/** Whether the node's output shows the pool as the one that it boots from, or a dataset of it mounted at `/`. */
export function showsBooting(lines: readonly Line[], pool: string): boolean {
  const name = new RegExp(`(?<=^|[ =:])${pool.replace(/[^\w ]/g, '\\$&')}(?=[/ ]|$)`, 'g');
  return lines.some(({ text }) => {
    const marked = text.replaceAll('§', '').replace(name, '§');
    return marked.includes('§') && BOOT_LINES.some((pattern) => pattern.test(marked));
  });
}

export function bootSignOf({ name, vdevs }: PastedPool, lines: readonly Line[]): BootSign {
  const disks = vdevs.flatMap((vdev) => (vdev.class === 'data' ? vdev.disks.map((disk) => disk.name) : []));
  const names = { pool: name, disks, vdevs: [], mayBoot: showsBooting(lines, name) };
  if (isLikelyBootPool(names, [...disks.keys()])) return 'likely';
  return isBootPool(names, [...disks.keys()]) ? 'possible' : 'none';
}

/** The position of the pool that the reader most likely means: the first of those with the weakest sign of booting. */
export function preselected(pools: readonly { readonly bootSign: BootSign }[]): number {
  const strengths = pools.map(({ bootSign }) => BOOT_SIGNS.indexOf(bootSign));
  return Math.max(0, strengths.indexOf(Math.min(...strengths)));
}
