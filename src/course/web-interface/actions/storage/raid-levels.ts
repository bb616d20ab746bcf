/** Converts between the RAID levels of the "Create: ZFS" dialog and the vdev arguments of `zpool create`. */

const MIN_DISKS: Readonly<Record<string, number>> = {
  single: 1,
  mirror: 2,
  raid10: 4,
  raidz: 3,
  raidz2: 4,
  raidz3: 5,
};

/**
 * Validates the number of disks for a RAID level. Returns the API's error message, which Proxmox VE does not
 * translate.
 */
export function diskCountProblem(level: string, count: number): string | undefined {
  const minimum = MIN_DISKS[level] ?? 1;
  if (level === 'raid10' && count % 2 !== 0) return 'raid10 needs an even number of disks';
  if (level === 'single' && count > 1) return 'please give only one disk for single disk mode';
  return count < minimum ? `${level} needs at least ${minimum} disks` : undefined;
}

export function vdevArguments(level: string, disks: readonly string[]): readonly string[] {
  if (level === 'single') return disks;
  if (level === 'raid10') return disks.flatMap((disk, at) => (at % 2 === 0 ? ['mirror', disk] : [disk]));
  return [level, ...disks];
}

/**
 * Converts vdev arguments to a RAID level and its disks. Returns undefined for a layout that the dialog cannot build,
 * such as a stripe or two RAIDZ groups.
 */
export function readVdevs(typed: readonly string[]): { level: string; disks: string[] } | undefined {
  const words = typed.map((word) => (word === 'raidz1' ? 'raidz' : word));
  const disks = words.filter((word) => !Object.hasOwn(MIN_DISKS, word));
  const level = Object.keys(MIN_DISKS).find(
    (one) => !diskCountProblem(one, disks.length) && vdevArguments(one, disks).join() === words.join(),
  );
  return level === undefined ? undefined : { level, disks };
}
