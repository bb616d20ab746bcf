/** What a reader finds out with the explorables about RAID and ZFS. */
import { act, fireEvent } from '@testing-library/preact/pure';
import { describe, expect, it } from 'vitest';
import MirrorFlip from '#widgets/explorables/zfs/bit-flip/MirrorFlip.tsx';
import TreeFlip from '#widgets/explorables/zfs/bit-flip/TreeFlip.tsx';
import CapacityCalculator from '#widgets/explorables/zfs/capacity-calculator/CapacityCalculator.tsx';
import FillLevel from '#widgets/explorables/zfs/fill-level/FillLevel.tsx';
import StripeCut from '#widgets/explorables/zfs/power-cut/StripeCut.tsx';
import TxgCut from '#widgets/explorables/zfs/power-cut/TxgCut.tsx';
import RebuildRisk from '#widgets/explorables/zfs/rebuild-risk/RebuildRisk.tsx';
import PoolSpace from '#widgets/explorables/zfs/shared-blocks/PoolSpace.tsx';
import SnapshotBlocks from '#widgets/explorables/zfs/shared-blocks/SnapshotBlocks.tsx';
import StorageLayers from '#widgets/explorables/zfs/storage-layers/StorageLayers.tsx';
import { press } from '../../../support/dom.ts';
import {
  button,
  choose,
  expectLinkRestores,
  expectShown,
  field,
  leave,
  open,
  reset,
  shown,
  slide,
  tick,
  unfold,
  write,
} from '../widget-page.ts';
import { preparePage } from './expand-pool/tool-page.ts';

preparePage();

const hit = (key: string) => fireEvent.keyDown(document.activeElement, { key });
const terminalLink = () =>
  decodeURIComponent(document.querySelector('.widget-foot a[href*="/terminal/"]').href);

it('all three storage stacks survive an error that the disk reports', () => {
  open(<StorageLayers lang="en" />);
  tick(/Unreadable|Read error/i);
  expect(shown('.widget-stage').match(/Data intact/g)).toHaveLength(3);
  expectLinkRestores();
});

it('a bit that is flipped by keyboard reaches the application on RAID-1', () => {
  open(<MirrorFlip lang="en" />);
  act(() => document.querySelector<HTMLElement>('[aria-label="Bits on sda"] button').focus());
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowLeft']) hit(key);
  fireEvent.click(document.activeElement);
  press('Read the balance');
  expectShown('RAID-1 reads sda and returns 1100 without checking it. ZFS spots');
  expectLinkRestores();
});

it('a synchronous write survives a torn uberblock', () => {
  open(<TxgCut lang="en" />);
  press(/Uberblock half written/);
  press('Pull the plug');
  tick('synchronously');
  expectShown('uses the previous one. After the restart, ZFS restores the order');
  expectLinkRestores();
});

it.each([
  [
    'a damaged block without redundancy',
    TreeFlip,
    () => {
      choose('Pool', 'single');
      press(/Damage block D/);
      press('Run scrub');
    },
  ],
  [
    'the write hole',
    StripeCut,
    () => {
      press('Start the write');
      press('Pull the plug');
      press(/Fail disk: D₃/);
    },
  ],
  [
    'the risk of a rebuild',
    RebuildRisk,
    () => {
      press('Fail a disk');
      slide('Read errors', 1);
    },
  ],
  [
    'an incremental send',
    SnapshotBlocks,
    () => {
      press(/Take snapshot$/);
      press(/Send to PMX2$/);
      press(/overwrite F1$/);
      press(/Take snapshot$/);
      press(/Clone$/);
      press(/Send to PMX2$/);
    },
  ],
  ['a runaway dataset', PoolSpace, () => slide('Data in /var', 'max')],
])('the link restores %s, and Reset takes it back', (_, Widget, cause) => {
  open(<Widget lang="en" />);
  const healthy = shown('.widget-happened');
  cause();
  expect(shown('.widget-happened')).not.toBe(healthy);
  expectLinkRestores();
  reset();
  expect(shown('.widget-happened')).toBe(healthy);
});

describe('the fill level', () => {
  it('is raised until writes fail, and a snapshot holds what is deleted', () => {
    open(<FillLevel lang="de" />);
    expect(terminalLink()).toContain('zpool create');
    slide('Füllstand', 'max');
    expectShown('Jedes Schreiben endet mit „No space left on device“');
    slide('Danach löschen', 5);
    expectShown('sind noch verfügbar');
    tick(/Snapshot/);
    expectShown('wegen des Snapshots aber weiter Platz');
    expectLinkRestores('.widget-stage');
  });

  it('shows one metaslab of an empty pool, if it exists', () => {
    open(<FillLevel lang="de" />, '#?fill-level=level:0');
    unfold();
    write('Nummer des Metaslabs', '198');
    expectShown('Der größte mögliche Wert ist 197');
    write('Nummer des Metaslabs', '7');
    expectShown('Metaslab 7: ');
  });
});

describe('the capacity calculator', () => {
  it.each([
    [
      'disks:4*hdd4~1*ssd960,vdevs:stripe.3~raidz1.0-2.4,data:volume',
      'both disk and raidz vdevs are present',
    ],
    ['disks:4*hdd4,vdevs:raidz3.0-1', 'raidz3 requires at least 4 devices'],
    ['disks:,vdevs:', 'add a data vdev'],
  ])('answers %s with "%s"', (settings, answer) => {
    open(<CapacityCalculator lang="en" />, `#?vdev-builder=${settings}`);
    expectShown(answer);
  });

  it('takes a typed command, and keeps the pool while the command is wrong', () => {
    const LINE = 'Befehl, der diesen Pool anlegt';
    open(<CapacityCalculator lang="de" />);
    unfold();
    write(LINE, 'zpool create tank mirror sda xyz');
    expectShown('„xyz“ ist weder ein vdev-Typ noch eine Disk');
    expect(field(LINE).value).toBe('zpool create tank mirror sda xyz');
    expectShown('14,4 TiB');
    write(LINE, 'zpool create tank mirror sda sdb mirror sdc sdd');
    expectShown('2 × Mirror mit 2 Disks: 7,83 TB nutzbar');
    leave();
    expect(field(LINE).value).toBe('zpool create -o ashift=12 tank mirror sda sdb mirror sdc sdd');
  });

  it('adds a special vdev, forces a weaker one, and loses the pool with it', () => {
    open(<CapacityCalculator lang="en" />);
    unfold();
    press('Add: Special');
    expectShown('a mirror of 3 disks. In a pool with RAIDZ, a special vdev can never be removed.');
    const widths = [...document.querySelectorAll('label')].filter(
      (one) => one.textContent === 'Disks per vdev',
    );
    fireEvent.change(document.getElementById(widths.at(-1).htmlFor), { target: { value: '2' } });
    expectShown('raidz and mirror vdevs with different redundancy, 2 vs. 1 (2-way)');
    tick('Force (-f)');
    expectShown('Creating it needs -f');
    expect(field('Command that creates').value).toMatch(/-f .* sdf special mirror sdg sdh$/);
    expectLinkRestores('.widget-stage');
    press('sdg 960 GB');
    expectShown('The pool is degraded');
    hit('ArrowRight');
    expect(document.activeElement).toBe(button('sdh'));
    press('sdh 960 GB');
    expectShown('The pool is lost');
    expect(shown('.vb-board')).not.toContain('tolerates');
    reset();
    expectShown('RAIDZ2 of 6 disks: 15.8 TB');
    expect(shown()).not.toContain('The pool is lost');
  });

  it('selects mirrors for VM disks on the tool’s page, but keeps the layout of a lesson or a link', () => {
    for (const [isTool, fragment, selected] of [
      [true, '', '3 × mirror of 2 disks recommended'],
      [false, '', 'RAIDZ2 of 6 disks'],
      [true, '#?vdev-builder=disks:6*hdd4,vdevs:raidz2.0-5,data:volume', 'RAIDZ2 of 6 disks'],
    ] as const) {
      open(<CapacityCalculator lang="en" isTool={isTool} />, fragment);
      if (!fragment) choose('Data', 'volume');
      expectShown('Recommended for VM disks: 3 × mirror of 2 disks VMs mostly need IOPS');
      const radios = [...document.querySelectorAll<HTMLInputElement>('.vb-layouts input')];
      expect(radios.find(({ checked }) => checked).parentElement.textContent.replace(/\s/g, ' ')).toBe(
        selected,
      );
    }
  });

  it('keeps a custom layout among those that it compares', () => {
    open(<CapacityCalculator lang="en" />, '#?vdev-builder=disks:8*hdd4,vdevs:stripe.0-7');
    tick('4 × mirror');
    expect(shown('.widget-headline')).toContain('15.8 TB');
    tick('stripe: 8 single disks');
    expect(shown('.widget-headline')).toContain('31.7 TB');
  });
});
