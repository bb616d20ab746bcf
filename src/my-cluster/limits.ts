/** The size limits and the kinds of vdev that "My cluster" accepts in pasted output. */

export const LIMITS = { bytes: 5 * 2 ** 20, nodes: 32, guests: 1000 } as const;

export const VDEV_CLASSES = ['data', 'log', 'cache', 'special', 'dedup', 'spare'] as const;
export const VDEV_TYPES = [
  'disk',
  'mirror',
  'raidz1',
  'raidz2',
  'raidz3',
  'draid1',
  'draid2',
  'draid3',
] as const;
