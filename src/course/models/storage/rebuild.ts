/** How much a rebuild reads, how long it takes at best, and what a read error costs. */
import { readErrorProbability, TERABYTE } from '#availability/read-errors.ts';

export const ARRAY_LAYOUTS = ['raid5', 'raid6', 'raidz1', 'raidz2', 'mirrors'] as const;
export type ArrayLayout = (typeof ARRAY_LAYOUTS)[number];

/** The course's assumptions: sequential speed of a disk, and errors per cluster. */
export const DISK_BYTES_PER_SECOND = 200e6;
export const ERRORS_PER_CLUSTER = 10;

export interface RebuildSetup {
  readonly layout: ArrayLayout;
  readonly disks: number;
  readonly terabytes: number;
  readonly usedPercent: number;
  /** The data sheet's rate: one error in 10^exponent bits. */
  readonly exponent: number;
  readonly isClustered: boolean;
}

const LOSSES = { raid5: 'array', raid6: 'none', raidz1: 'file', raidz2: 'none', mirrors: 'file' } as const;

export function errorChance({ exponent, isClustered }: RebuildSetup, bytesRead: number): number {
  return readErrorProbability(bytesRead, 10 ** -exponent / (isClustered ? ERRORS_PER_CLUSTER : 1));
}

export function rebuildOf(setup: RebuildSetup) {
  const { layout, disks, terabytes, usedPercent } = setup;
  const shareRead = layout === 'raid5' || layout === 'raid6' ? 1 : usedPercent / 100;
  const disksRead = layout === 'mirrors' ? 1 : disks - 1;
  const bytesPerDisk = terabytes * TERABYTE * shareRead;
  const bytesRead = disksRead * bytesPerDisk;
  return {
    shareRead,
    disksRead,
    bytesRead,
    hours: bytesPerDisk / DISK_BYTES_PER_SECOND / 3600,
    chance: errorChance(setup, bytesRead),
    /** The possible loss from one read error. A second parity corrects it. */
    loss: LOSSES[layout],
  };
}
