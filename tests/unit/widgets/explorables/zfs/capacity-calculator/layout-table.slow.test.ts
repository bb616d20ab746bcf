/** Each row of the layout table must show what the simulated shell reports after creating that pool. */

import { h } from 'preact';
import { expect, it } from 'vitest';
import { capacityOf, effectiveBytes } from '#course/models/capacity-calculator/capacity.ts';
import { writeCommand } from '#course/models/capacity-calculator/command-line.ts';
import { layoutsOf, withDisks } from '#course/models/capacity-calculator/layouts.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { type Design, diskCatalogue } from '#course/models/pool-setup/design.ts';
import { toRows, withRows } from '#course/models/pool-setup/rows.ts';
import { zfsSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { LayoutTable } from '#widgets/explorables/zfs/capacity-calculator/LayoutTable.tsx';
import { capacityCodec } from '#widgets/explorables/zfs/capacity-calculator/settings.ts';
import { useLinkedSettings } from '#widgets/ui/frame/useLinkedSettings.ts';
import { decimalText } from '#widgets/ui/text/byte-text.ts';
import { htmlIn } from '../../../../support/language.ts';
import { openShell } from '../../../../support/shell.ts';

const { hdd4, hdd8, ssd960 } = diskCatalogue;
const six = presetDesigns['six-raidz2'];
const SIZES = [hdd4, ssd960, 18e12, 122.88e12, 3.84e12, 240e9, hdd8];
const COUNTS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 16, 17, 24, 36, 45, 60, 100];
const VOLUME_BLOCKS = [4096, 8192, 16384, 65536];

const equal = (count: number, size: number) => Array<number>(count).fill(size);
const withSpecial = withRows(six, {
  vdevs: [
    ...toRows(six).vdevs,
    { purpose: 'special', kind: 'mirror', count: 3, sizes: [ssd960] },
    { purpose: 'log', kind: 'mirror', count: 2, sizes: [ssd960] },
  ],
});
const CASES: readonly (readonly [string, Design])[] = [
  ...COUNTS.map(
    (count, at) => [`${count} equal disks`, withDisks(six, equal(count, SIZES[at % SIZES.length]))] as const,
  ),
  ['mixed sizes', withDisks(six, [...equal(4, hdd4), ...equal(3, hdd8)])],
  ['ashift 13', withDisks({ ...six, ashift: 13 }, equal(12, hdd8))],
  ['a special and a log vdev', withDisks(withSpecial, equal(9, hdd4))],
];

function TableOf({ design }: { readonly design: Design }) {
  return h(LayoutTable, { linked: useLinkedSettings(capacityCodec('table', design)) });
}
const rowsOf = (design: Design) =>
  htmlIn('en', h(TableOf, { design })).match(/<tr><th scope="row".*?<\/tr>/g) ?? [];

it('explains equal capacities and the need for IOPS only for VM disks', () => {
  const tableFor = (owner: Design['owner']) => htmlIn('en', h(TableOf, { design: { ...six, owner } }));
  expect(tableFor('volume')).toMatch(/VMs mostly need IOPS.*<caption>.*padding/);
  expect(tableFor('file')).not.toContain('VMs');
});

it.each(CASES)('agrees with the shell to the byte for %s', (_, design) => {
  const layouts = layoutsOf(design);
  const fileRows = rowsOf(design);
  const volumes = VOLUME_BLOCKS.map((volumeBlockBytes) => {
    const settings = { owner: 'volume', volumeBlockBytes } as const;
    return { settings, rows: rowsOf({ ...design, ...settings }) };
  });
  expect(fileRows).toHaveLength(layouts.length);
  expect(fileRows.filter((row) => row.includes(' checked'))).toHaveLength(1);

  for (const [at, layout] of layouts.entries()) {
    const shell = openShell(zfsSandboxName('pair', { version: layout.version, disks: layout.rack }));
    const run = (line: string): string => shell.run('PMX1', line).text.trim();
    const needsForce = run(writeCommand(layout)) !== '';
    expect(fileRows[at].includes('needs -f')).toBe(needsForce);
    if (needsForce) expect(run(writeCommand({ ...layout, isForced: true }))).toBe('');
    const [used, available] = run('zfs list -Hp -o used,avail tank').split('\t').map(Number);
    const listed = used + available;
    expect(effectiveBytes(capacityOf(layout))).toBe(listed);
    expect(fileRows[at]).toContain(`<b>${decimalText(listed, 'en')}</b>`);

    for (const { settings, rows } of volumes) {
      const size = settings.volumeBlockBytes;
      const volume = `tank/vm${size}`;
      expect(run(`zfs create -s -V 1G -b ${size} -o compression=off ${volume}`)).not.toContain('cannot');
      const referencedAfter = (blocks: number): number => {
        run(`dd if=/dev/urandom of=/dev/zvol/${volume} bs=${size} count=${blocks}; zpool sync tank`);
        return Number(run(`zfs list -Hp -o refer ${volume}`));
      };
      // Both writes need the same metadata, so they differ only by the data blocks.
      const before = referencedAfter(4);
      const chargedPerBlock = (referencedAfter(8) - before) / 4;
      const capacity = capacityOf({ ...layout, ...settings });
      // ZFS rounds its parity ratio to 512ths. Blocks that differ from their charge only by that fit as it lists them.
      const isAsListed = Math.abs(size / chargedPerBlock - 1) <= 1 / capacity.vdevs[0].deflateRatio;
      const fitting = isAsListed ? listed : (listed * size) / chargedPerBlock;
      expect(Math.abs(effectiveBytes(capacity) - fitting)).toBeLessThanOrEqual(
        Math.max(0.5, fitting * 2 * Number.EPSILON),
      );
      expect(rows[at]).toContain(`<b>${decimalText(fitting, 'en')}</b>`);
    }
  }
});
