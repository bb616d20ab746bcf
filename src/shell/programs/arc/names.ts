/** Provides the ZFS ARC tools under both names, because OpenZFS 2.4 renamed them (e.g. `arcstat` to `zarcstat`). */
import { isAtLeast } from '../../../simulator/zfs/features.ts';
import type { Program } from '../../types.ts';

/**
 * Creates one program for the old name and one for the new name. Each host has only the one that matches its OpenZFS
 * version.
 */
export function createRenamedPrograms(
  oldName: string,
  newName: string,
  create: (name: string) => Program,
): Program[] {
  return [oldName, newName].map((name) => ({
    ...create(name),
    availability: {
      packageName: 'zfsutils-linux',
      isPresent: ({ zfs }, host) => isAtLeast(zfs[host]?.version ?? '2.3', '2.4') === (name === newName),
    },
  }));
}
