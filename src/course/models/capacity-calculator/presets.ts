/** The capacity calculator's presets: the lesson's worked examples, and some designs with surprising results. */
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import { type CatalogueDisk, type Design, diskCatalogue } from '../pool-setup/design.ts';

const disks = (count: number, disk: CatalogueDisk) =>
  Array.from({ length: count }, () => diskCatalogue[disk]);
const from = (first: number, count: number) => Array.from({ length: count }, (_, at) => first + at);
const raidz = (parity: number): Layout => ({ type: 'raidz', parity });
const mirror: Layout = { type: 'mirror' };

/** Today's defaults: ashift 12, volumes of 16 KiB blocks. */
const DEFAULTS = {
  pool: 'tank',
  isForced: false,
  ashift: 12,
  recordBytes: 128 * 1024,
  volumeBlockBytes: 16 * 1024,
  ratio: 1,
  version: '2.4',
} as const;

const design = (owner: Design['owner'], rack: Design['rack'], vdevs: Design['vdevs']): Design => ({
  ...DEFAULTS,
  owner,
  rack,
  vdevs,
});

export const presetDesigns = {
  'six-raidz2': design('file', disks(8, 'hdd4'), [{ layout: raidz(2), disks: from(0, 6) }]),
  'six-mirrors': design(
    'volume',
    disks(8, 'hdd4'),
    [0, 2, 4].map((first) => ({ layout: mirror, disks: from(first, 2) })),
  ),
  'four-raidz1': design('volume', disks(6, 'ssd960'), [{ layout: raidz(1), disks: from(0, 4) }]),
  accident: design('volume', disks(4, 'hdd4'), [
    { layout: { type: 'disk' }, disks: [3] },
    { layout: raidz(1), disks: from(0, 3) },
  ]),
  draid: design('file', disks(24, 'hdd8'), [
    { layout: { type: 'draid', parity: 2, data: 8, spares: 2 }, disks: from(0, 24) },
  ]),
  empty: design('volume', [...disks(4, 'ssd960'), ...disks(4, 'hdd4'), ...disks(2, 'hdd8')], []),
};

export type CapacityPreset = keyof typeof presetDesigns;
