/** Presets, slider stops and link format of the rebuild explorable. */
import { ARRAY_LAYOUTS, type RebuildSetup } from '../../../../course/models/storage/rebuild.ts';
import { flag, type LinkFields, linkCodec, oneOf } from '../../../ui/controls/link-fields.ts';

/** Every layout can be built from each of these disk counts. */
export const STOPS = {
  disks: [4, 6, 8, 10, 12],
  terabytes: [1, 2, 4, 6, 8, 12, 16, 20, 24],
  usedPercent: [10, 20, 30, 40, 50, 60, 70, 80, 90, 100],
  exponent: [14, 15, 16, 17],
} as const;

const desktop: RebuildSetup = {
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
} satisfies Record<string, RebuildSetup>;

const FIELDS: LinkFields<RebuildSetup> = {
  layout: oneOf(ARRAY_LAYOUTS),
  disks: oneOf(STOPS.disks),
  terabytes: ['tb', oneOf(STOPS.terabytes)],
  usedPercent: ['used', oneOf(STOPS.usedPercent)],
  exponent: ['ure', oneOf(STOPS.exponent)],
  isClustered: ['clustered', flag('1', '0')],
};

export const codec = linkCodec('rebuild-risk', desktop, FIELDS, { defaults: { layout: 'raid5' } });
