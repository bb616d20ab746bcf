/** The roles that a vdev can have in a pool. */
import { isEssential, purposeOf } from '#simulator/zfs/planner/state.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';

/** The roles, in the order of the command line. All but `data` are keywords of `zpool create` and `zpool add`. */
export const purposes = ['data', 'special', 'log', 'cache', 'spare'] as const;
export type Purpose = (typeof purposes)[number];

export interface HasPurpose {
  /** Defaults to `data`. */
  readonly purpose?: Purpose;
}

export { isEssential, purposeOf };

export const isData = (vdev: HasPurpose): boolean => purposeOf(vdev) === 'data';

/** Cache devices and spares are always single disks, and have neither a vdev number nor an ashift. */
export const isAuxiliary = ({ purpose }: HasPurpose): boolean => purpose === 'cache' || purpose === 'spare';

/** The first OpenZFS versions with special vdevs, and with RAIDZ or dRAID for them. */
export const SPECIAL_SINCE = { any: '0.8', parity: '2.4' } as const;

/** Whether the current OpenZFS accepts this layout for the role. */
export function allowsLayout(purpose: Purpose, { type }: Layout): boolean {
  return type === 'disk' || isEssential({ purpose }) || (purpose === 'log' && type === 'mirror');
}

/** The `purpose` property to spread into a vdev or row. A data vdev has none, so that equal pools compare equal. */
export const purposeProperty = (vdev: HasPurpose): HasPurpose =>
  isData(vdev) ? {} : { purpose: purposeOf(vdev) };

export const byPurpose = (first: HasPurpose, second: HasPurpose): number =>
  purposes.indexOf(purposeOf(first)) - purposes.indexOf(purposeOf(second));
