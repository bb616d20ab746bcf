/** Presets, slider stops and link format of the rebuild explorable. */
import { ARRAY_LAYOUTS, type RebuildSetup, rebuildOf } from '#course/models/storage/rebuild.ts';
import { flag, type LinkFields, linkCodec, oneOf, optional } from '../../../authoring.ts';

/** The values of each slider. Every layout can be built from each of the disk counts. */
export const STOPS = {
  disks: [4, 6, 8, 10, 12],
  terabytes: [1, 2, 4, 6, 8, 12, 16, 20, 24],
  usedPercent: [10, 20, 30, 40, 50, 60, 70, 80, 90, 100],
  exponent: [14, 15, 16, 17],
} as const;

export interface RebuildSettings extends RebuildSetup {
  /** No disk has failed yet. */
  readonly isHealthy: boolean;
}

const desktop: RebuildSettings = {
  isHealthy: false,
  layout: 'raid5',
  disks: 4,
  terabytes: 8,
  usedPercent: 30,
  exponent: 14,
  isClustered: false,
};

export const PRESETS = {
  desktop,
  server: { ...desktop, exponent: 15 },
  raidz: { ...desktop, layout: 'raidz1' },
  mirrors: { ...desktop, layout: 'mirrors' },
  large: { ...desktop, layout: 'raidz2', disks: 8, terabytes: 20, usedPercent: 70, exponent: 15 },
} satisfies Record<string, RebuildSettings>;

const FIELDS: LinkFields<RebuildSettings> = {
  layout: oneOf(ARRAY_LAYOUTS),
  disks: oneOf(STOPS.disks),
  terabytes: ['tb', oneOf(STOPS.terabytes)],
  usedPercent: ['used', oneOf(STOPS.usedPercent)],
  exponent: ['ure', oneOf(STOPS.exponent)],
  isClustered: ['clustered', flag('1', '0')],
  isHealthy: ['healthy', optional(flag('1', '0'))],
};

export const codec = {
  ...linkCodec('rebuild-risk', desktop, FIELDS, { defaults: { layout: 'raid5', isHealthy: false } }),
  opening: { ...desktop, isHealthy: true },
};

/** The prediction question's options: the number of rebuilds out of 100 that hit a read error. */
export const GUESSES = [1, 15, 85];

/**
 * Returns the answer to the prediction question; undefined until a disk has failed in the array that the question
 * describes.
 */
export const rebuildOutcome = (settings: RebuildSettings) =>
  JSON.stringify(codec.encode(settings)) === JSON.stringify(codec.encode(desktop))
    ? String(Math.round(100 * rebuildOf(settings).chance))
    : undefined;
