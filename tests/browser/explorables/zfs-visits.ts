import { choose, embedded, inLesson, key, link, pressFirst, showMore, type Visit } from './visit.ts';

export const ZFS_VISITS: Record<string, Visit> = {
  'storage-layers': inLesson([key('radio', 'Lost write', 'ArrowUp')], 'The disk reports the error itself'),
  'bit-flip-mirror': inLesson(
    [pressFirst('An error'), pressFirst('Flip a bit on sda'), pressFirst('Read the balance')],
    'returns 9000 without checking it',
  ),
  'bit-flip-tree': inLesson(
    [showMore, choose('Pool', 'single'), pressFirst(/Damage block D/), pressFirst('Run scrub')],
    'A block on the path to D has no valid copy.',
  ),
  'power-cut-stripe': inLesson(
    [pressFirst('Start the write'), pressFirst('Pull the plug'), pressFirst(/Fail disk: D₃/)],
    'RAID-5 computes 4 instead of 8',
  ),
  'power-cut-txg': inLesson(
    [pressFirst(/Uberblock half written/), pressFirst('Pull the plug')],
    'uses the previous one.',
  ),
  'rebuild-risk': inLesson(
    [pressFirst('Fail a disk'), key('slider', 'Read errors', 'ArrowRight')],
    'the risk of a read error at 17.5',
  ),
  'shared-blocks-snapshots': inLesson(
    [
      /^More controls$/,
      /Take snapshot$/,
      /Send to PMX2$/,
      /overwrite F1$/,
      /Take snapshot$/,
      /Clone$/,
      /Send to PMX2$/,
    ].map(pressFirst),
    'sends only the blocks written since @1 (transaction group 1): F',
  ),
  'shared-blocks-pool': inLesson(
    [key('slider', 'Data in /var', 'End')],
    'In the pool, there is not enough space for /var and /db.',
  ),
  'vdev-builder': {
    lang: 'de',
    isTall: true,
    states: [
      { by: [choose('Blockgröße', '8192')], says: /7,21.TiB/ },
      { by: [link('disks:24*hdd8,vdevs:draid2_8_2.0-23,data:file')], says: /128.TiB/ },
      {
        by: [link('disks:4*hdd4~1*ssd960,vdevs:stripe.3~raidz1.0-2.4,data:volume')],
        says: /mismatched replication level/,
        isScanned: true,
      },
      {
        by: [
          link(
            'disks:11*hdd4,vdevs:raidz1.0-3~special.mirror.4-5~log.mirror.6-7~cache.stripe.8~spare.stripe.9',
          ),
        ],
        says: /special mirror-1/,
      },
      { by: [link('disks:100*hdd4,vdevs:raidz3.0-49~raidz3.50-99')], says: /raidz3-1/ },
    ],
  },
  'fill-level': {
    lang: 'de',
    states: [
      { by: [key('slider', /^Füllstand/, 'End')], says: /No space left on device/ },
      { by: [link('level:100,deleted:40,snapshot:yes')], says: /wegen des Snapshots/ },
      { by: [link('level:90')], says: /46 von 198/, isScanned: true },
    ],
  },
  'expansion-game': {
    lang: 'de',
    isTall: true,
    states: [
      { by: [link('level:reuse,moves:add.tank.sdf')], says: /mismatched replication level/ },
      { by: [link('moves:add.tank.sdb')], says: /Pool ist verloren/ },
      { by: [link('moves:attach.tank.sda.sdb')], says: /Gelöst/, isScanned: true },
    ],
  },
  'pool-growth': embedded([pressFirst(/^Swap in larger disks/)], 'zpool replace'),
  'from-a-to-b': {
    lang: 'de',
    isTall: true,
    states: [
      { by: [link('wanted:raidz2.6.hdd4')], says: /zpool create -o ashift=12 tank2 raidz2/ },
      {
        by: [link('start:mirror.2.hdd4,free:3.hdd4,wanted:mirror.2.hdd4~raidz2.3.hdd4,zfs:2.4')],
        says: /zpool add --allow-replication-mismatch tank raidz2/,
      },
    ],
  },
  'remove-check': {
    lang: 'de',
    isTall: true,
    states: [
      { by: [key('slider', /./, 'End')], says: /out of space/ },
      {
        by: [link('rows:data.raidz1.3.12~data.stripe.1.12~cache.stripe.2.12,vdev:sdd')],
        says: /all top-level vdevs must have the same sector size and not be raidz/,
      },
    ],
  },
};
