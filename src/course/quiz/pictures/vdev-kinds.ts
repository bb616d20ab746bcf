/** Defines the kinds of ZFS vdev in quiz questions, and their redundancy. A two-disk special or log vdev is a mirror. */
export const VDEV_KINDS = [
  'disk',
  'mirror',
  'raidz1',
  'raidz2',
  'raidz3',
  'special',
  'log',
  'cache',
] as const;
export type VdevKind = (typeof VDEV_KINDS)[number];

export const parityOf = (kind: VdevKind): number => (kind.startsWith('raidz') ? Number(kind.at(-1)) : 0);

/** The pool keeps running without a log or a cache. */
export const isHelper = (kind: VdevKind): boolean => kind === 'log' || kind === 'cache';

/** How many of its disks an intact vdev can lose. */
export const toleranceOf = (kind: VdevKind, disks: number): number => parityOf(kind) || disks - 1;

/** Whether a picture question may show a vdev of this kind with so many disks. */
export function isUsualWidth(kind: VdevKind, disks: number): boolean {
  if (parityOf(kind) > 0) return disks >= parityOf(kind) + 2;
  if (kind === 'mirror') return disks === 2 || disks === 3;
  return disks === 1 || (disks === 2 && (kind === 'special' || kind === 'log'));
}
