/** The redundancy layout and geometry of a top-level vdev, as needed for space calculations. */

export type Layout =
  /** One device without redundancy. Several of them form a stripe. */
  | { readonly type: 'disk' }
  | { readonly type: 'mirror' }
  /** RAID-Z with a parity level of 1 to 3. */
  | { readonly type: 'raidz'; readonly parity: number }
  /** `data` and `parity` disks make a redundancy group; `spares` are distributed. */
  | { readonly type: 'draid'; readonly parity: number; readonly data: number; readonly spares: number };

export interface Geometry {
  readonly layout: Layout;
  /** The number of member disks, including distributed spares. */
  readonly disks: number;
  /** The sector size (2^ashift). */
  readonly sectorBytes: number;
}

export interface TopLevelVdev extends Geometry {
  /** The size of the smallest member: partition 1 of a whole disk, or a file. */
  readonly memberBytes: number;
}

/** The space that one block occupies, in sectors. */
export interface BlockAllocation {
  readonly data: number;
  readonly parity: number;
  readonly padding: number;
  readonly allocated: number;
  /** Share of the allocated sectors that is data. */
  readonly efficiency: number;
}
