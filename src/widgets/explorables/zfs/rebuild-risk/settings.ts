/** Presets, slider stops and link format of the rebuild explorable. */
import { ARRAY_LAYOUTS, type RebuildSetup } from '../../../../course/models/storage/rebuild.ts';
import { flagIn, flagToken, numberIn } from '../../../ui/block-parts/link-numbers.ts';
import { wordIn } from '../../../ui/controls/link-fields.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';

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

export const codec: SettingsCodec<RebuildSetup> = {
  id: 'rebuild-risk',
  initial: desktop,
  encode: (setup) => ({
    layout: setup.layout,
    disks: String(setup.disks),
    tb: String(setup.terabytes),
    used: String(setup.usedPercent),
    ure: String(setup.exponent),
    clustered: flagToken(setup.isClustered),
  }),
  decode: (fields) => {
    const layout = wordIn(fields, 'layout', 'raid5', ARRAY_LAYOUTS);
    const disks = numberIn(fields, 'disks', STOPS.disks);
    const terabytes = numberIn(fields, 'tb', STOPS.terabytes);
    const usedPercent = numberIn(fields, 'used', STOPS.usedPercent);
    const exponent = numberIn(fields, 'ure', STOPS.exponent);
    const isClustered = flagIn(fields, 'clustered');
    if (!layout || !disks || !terabytes || !usedPercent || !exponent || isClustered === null) return null;
    return { layout, disks, terabytes, usedPercent, exponent, isClustered };
  },
};
