import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { commandNotes, readCommand, writeCommand } from '#course/models/capacity-calculator/command-line.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { problemsOf } from '#course/models/pool-setup/problems.ts';
import { capacityCodec } from '#widgets/explorables/zfs/capacity-calculator/settings.ts';
import type { Fields } from '#widgets/ui/frame/fragment.ts';
import { anyDesign } from './designs.ts';

const six = presetDesigns['six-raidz2'];
const issue = (line: string) => {
  const read = readCommand(line, six);
  return read.ok ? 'none' : read.issue.code;
};

describe('the zpool create command', () => {
  it('is generated from a design', () => {
    expect(writeCommand(six)).toBe('zpool create -o ashift=12 tank raidz2 sda sdb sdc sdd sde sdf');
    expect(writeCommand(presetDesigns.accident)).toBe(
      'zpool create -o ashift=12 tank sdd raidz1 sda sdb sdc',
    );
    expect(writeCommand({ ...six, isForced: true, recordBytes: 2 ** 20 })).toMatch(
      /^zpool create -f -o ashift=12 -O recordsize=1M tank /,
    );
    expect(writeCommand(presetDesigns.draid)).toContain('tank draid2:8d:24c:2s sda');
  });

  it('is parsed with sudo, attached options and device paths', () => {
    const typed = '# sudo zpool create -f -oashift=9 data mirror /dev/sda sdb mirror sdc sdd';
    const read = readCommand(typed.replace('# ', ''), six);
    expect(read.ok && read.value).toMatchObject({
      pool: 'data',
      isForced: true,
      ashift: 9,
      vdevs: [
        { layout: { type: 'mirror' }, disks: [0, 1] },
        { layout: { type: 'mirror' }, disks: [2, 3] },
      ],
    });
    const file = readCommand('zpool create -O recordsize=1M tank sdh sdg', presetDesigns['six-mirrors']);
    expect(file.ok && file.value).toMatchObject({
      owner: 'file',
      recordBytes: 2 ** 20,
      ashift: 12,
      vdevs: [{ layout: { type: 'disk' }, disks: [7, 6] }],
    });
  });

  it.each([
    ['', 'empty'],
    ['zpool create -o ashfit=9 tank sda', 'property'],
    ['zpool create tank sda -m', 'option-argument'],
    ['zpool create "tank sda', 'unfinished'],
    ['zpool create tank $DISKS', 'shell'],
    ['zpool create tank sda && reboot', 'shell'],
    ['zpool create tank sd{1..999999999}', 'too-long'],
    ['zpool create tank nvme{0..100}n1', 'too-long'],
    ['zpool create tank mirror ata-A /dev/disk/by-id/ata-A', 'disk-twice'],
    ['zpool create tank mirror /dev/disk/by-id/ata-*', 'no-such-disk'],
    ['zpool destroy tank', 'other-command'],
    ['zpool add tank sda', 'other-command'],
    ['  pool: vm\n state: ONLINE\n  scan: resilvered (twice)', 'pool-output'],
    ['root@pve:~# zpool list -v\nNAME   SIZE  ALLOC   FREE\nvm    2.72T  1.10T  1.62T', 'pool-output'],
    ['zpool create', 'no-name'],
    ['zpool create -x tank sda', 'option'],
    ['zpool create -o', 'option-value'],
    ['zpool create -o ashift=8 tank sda', 'ashift'],
    ['zpool create -o ashift=zwölf tank sda', 'ashift'],
    ['zpool create -O recordsize=100K tank sda', 'recordsize'],
    ['zpool create -O recordsize=32M tank sda', 'recordsize'],
    ['zpool create -o compression=on tank sda', 'property'],
    ['zpool create mirror sda sdb', 'reserved-name'],
    ['zpool create 1tank sda', 'name'],
    ['zpool create tank', 'spec'],
    ['zpool create tank mirror sda', 'spec'],
    ['zpool create tank raidz4 sda sdb sdc', 'no-such-disk'],
    ['zpool create tank mirror sda sdzz', 'no-such-disk'],
    ['zpool create tank mirror sda sda', 'disk-twice'],
    ['zpool create tank mirror sda sdb dedup sdc', 'purpose'],
    ['zpool create tank mirror sda sdb log raidz sdc sdd', 'spec'],
    ['zpool create tank draid2:9d sda sdb sdc sdd', 'spec'],
  ])('%s: %s', (line, code) => {
    expect(issue(line)).toBe(code);
  });

  it('may name further disks, which get the size of their neighbours', () => {
    const line = 'zpool create tank mirror sda sdk spare sdl log sdm';
    const read = readCommand(line, { ...six, rack: [18e12] });
    expect(read.ok && writeCommand(read.value)).toMatch(/tank mirror sda sdk log sdm spare sdl$/);
    expect(read.ok && read.value.rack.filter(Boolean)).toEqual([18e12, 18e12, 18e12, 18e12]);
  });

  it('round-trips every valid design', async () => {
    await fc.assert(
      fc.property(anyDesign, (design) => {
        const read = readCommand(writeCommand(design), { ...design, vdevs: [], ashift: 9, pool: 'other' });
        if (design.vdevs.length === 0 || problemsOf(design).impossible.length > 0)
          expect(read.ok).toBe(false);
        else expect(read).toEqual({ ok: true, value: design });
      }),
    );
  });

  it('is parsed from arbitrary text without throwing', async () => {
    const word = fc.constantFrom(
      'zpool',
      'create',
      '-o',
      '-f',
      '-O',
      'ashift=12',
      'tank',
      'mirror',
      'sda',
      'sdb',
      '',
    );
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.string(),
          fc.array(word).map((words) => words.join(' ')),
        ),
        (line) => {
          const read = readCommand(line, six);
          expect(read.ok || read.issue.code.length > 0).toBe(true);
        },
      ),
    );
  });
});

const invalidFields: readonly Fields[] = [
  { disks: '0*hdd4' },
  { disks: '1000000*hdd4' },
  { disks: '6*-4' },
  { disks: '2*hdd4', vdevs: 'mirror.0.0' },
  { disks: '2*hdd4', vdevs: 'mirror.0-5' },
  { disks: '2*hdd4', vdevs: 'raidz4.0-1' },
  { vdevs: 'raidz2.5-0' },
  { vdevs: 'mirror.0-1~cache.mirror.2-3' },
  { vdevs: 'mirror.0-1~log.raidz1.2-4' },
  { ashift: '12.5' },
  { ashift: '8' },
  { pool: 'mirror' },
  { ratio: '-1' },
  { record: '100000' },
  { data: 'luck' },
  { zfs: '3.0' },
  { force: 'maybe' },
];

describe('a line as admins write it', () => {
  it.each([
    'zpool create tank raidz2 /dev/sd{a..f}',
    'zpool create tank raidz2 sd[a-f]',
    'zpool create tank raidz2 sd{a,b} sd[cd-e] s?f',
    'zpool create tank -o ashift=12 raidz2 sd[a-f] # remark',
    'zpool create "tank" \\\r\n  raidz2 \\ \n  sd[a-f]\n',
    'zpool create tank \\ raidz2 sd[a-f];',
    'root@pve:~# zpool\u00a0create “tank” raidz2 sd[a-f]',
    '# Create the pool\n# sudo /sbin/zpool create tank raidz2 sd[a-f]',
    'zpool create tank raidz2 /dev/nvme[0-5]n1',
  ])('builds %j', (line) => {
    expect(readCommand(line, { ...six, vdevs: [] })).toEqual({ ok: true, value: six });
  });

  it('names what it ignored, replaced and corrected', () => {
    const line =
      'zpool create –nfo ashift=13 -O compression=lz4 -o autotrim=on tank mirror /dev/disk/by-id/ata-X sda -m /mnt/tank';
    expect(readCommand(line, six)).toMatchObject({
      value: { isForced: true, ashift: 13, vdevs: [{ disks: [1, 0] }] },
    });
    expect(commandNotes(line, six)).toEqual([
      { code: 'dash', items: ['–'] },
      { code: 'ignored', items: ['-n', '-O compression=lz4', '-o autotrim=on', '-m /mnt/tank'] },
      { code: 'mapped', items: ['ata-X → sdb'] },
    ]);
    expect(commandNotes(writeCommand(six), six)).toEqual([]);
  });
});

describe('the link', () => {
  const codec = capacityCodec('vdev-builder', six);

  it('round-trips any design', async () => {
    await fc.assert(
      fc.property(anyDesign, (design) => {
        expect(codec.decode(codec.encode(design))).toEqual(design);
      }),
    );
  });

  it.each(invalidFields)('is rejected with invalid fields: %o', (fields) => {
    expect(codec.decode(fields)).toBeNull();
  });

  it('takes missing fields from the initial design', () => {
    expect(codec.decode({ ashift: '13' })).toEqual({ ...six, ashift: 13 });
  });
});
