import { describe, expect, it } from 'vitest';
import { capacityAdapter } from '#course/models/capacity-calculator/adapter.ts';
import { writeCommand } from '#course/models/capacity-calculator/command-line.ts';
import { poolState } from '#course/models/capacity-calculator/failure.ts';
import { layoutsOf } from '#course/models/capacity-calculator/layouts.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { diskCatalogue, unassignedSlots } from '#course/models/pool-setup/design.ts';
import { problemsOf } from '#course/models/pool-setup/problems.ts';
import { editGroup, groupRows, suggestRow, ungroupRows } from '#course/models/pool-setup/row-groups.ts';
import { layoutOfRow, toRows, type VdevRow, withRows } from '#course/models/pool-setup/rows.ts';
import { diskName } from '#simulator/hardware/disk-name.ts';
import { purposeRule } from '#widgets/explorables/zfs/pool-setup/purpose-text.ts';

const six = presetDesigns['six-raidz2'];
const row = (kind: VdevRow['kind'], count: number): VdevRow => ({ kind, count, sizes: [diskCatalogue.hdd4] });

function withEveryPurpose(data: readonly VdevRow[]) {
  const others = (['spare', 'cache', 'log', 'special'] as const).map((purpose) => suggestRow(purpose, data));
  return withRows(six, { vdevs: [...data, ...others] });
}

describe('the rows of the form', () => {
  it('show equal vdevs as one row with their number', () => {
    const { vdevs } = toRows(presetDesigns['six-mirrors']);
    expect(groupRows(vdevs)).toEqual([{ row: row('mirror', 2), repeat: 3 }]);
    expect(ungroupRows(groupRows(vdevs))).toEqual(vdevs);
    expect(groupRows([row('mirror', 2), { ...row('mirror', 2), purpose: 'log' }])).toHaveLength(2);
  });

  it('keep all disks when vdevs become single disks', () => {
    expect(editGroup({ row: row('mirror', 2), repeat: 3 }, { kind: 'stripe' })).toEqual({
      row: row('stripe', 6),
      repeat: 1,
    });
  });

  it('keep a dRAID’s own layout until its width or type changes', () => {
    const [group] = groupRows(toRows(presetDesigns.draid).vdevs);
    const sparesAfter = (changes: Partial<VdevRow>) => layoutOfRow(editGroup(group, changes).row).spares;
    expect(
      [{ sizes: [18e12], count: 24 }, { count: 8 }, { kind: 'draid1' } as const].map(sparesAfter),
    ).toEqual([2, 1, 1]);
  });

  it('and the layouts change the pool and no other setting', () => {
    const own = { ...six, owner: 'file', ashift: 13, ratio: 1.5, version: '2.2', pool: 'data' } as const;
    for (const design of [withRows(own, { vdevs: [row('mirror', 2)] }), ...layoutsOf(own)])
      expect({ ...design, rack: own.rack, vdevs: own.vdevs }).toEqual(own);
  });

  it('pass on only the free disks that another tool brought along', () => {
    const wider = withRows(six, { vdevs: [row('raidz2', 7)] });
    expect(unassignedSlots(capacityAdapter.toPool(wider))).toEqual([]);
    expect(unassignedSlots(capacityAdapter.toPool(wider, { ...six, used: 40 }))).toEqual([7]);
  });
});

describe('special, log, cache and spare', () => {
  it('are part of the command', () => {
    expect(writeCommand(withEveryPurpose([row('raidz2', 4)]))).toBe(
      'zpool create -o ashift=12 tank raidz2 sda sdb sdc sdd special mirror sdi sdj sdk log mirror sdg sdh cache sdf spare sde',
    );
  });

  it.each([
    row('stripe', 2),
    row('mirror', 2),
    row('mirror', 3),
    row('raidz1', 3),
    row('raidz3', 8),
    row('draid2', 12),
  ])('are proposed so that zpool accepts them beside a $kind of $count', (data) =>
    expect(problemsOf(withEveryPurpose([data]))).toEqual({ impossible: [], overridable: [] }),
  );

  it('lose the pool only with the special vdev', () => {
    const design = withEveryPurpose([row('raidz2', 4)]);
    expect(design.vdevs.map(({ disks }) => poolState(design, disks))).toEqual([
      'lost',
      'lost',
      'healthy',
      'healthy',
      'healthy',
    ]);
    expect(poolState(design, design.vdevs[1].disks.slice(1))).toBe('degraded');
  });

  it('have a rule that is true for the pool', () => {
    const rule = (purpose: 'special' | 'spare', data: VdevRow) =>
      purposeRule('en', purpose, [{ layout: layoutOfRow(data), count: data.count }]);
    expect(rule('special', row('raidz2', 6))).toMatch(
      /a mirror of 3 disks\. In a pool with RAIDZ, a special vdev can never be removed/,
    );
    expect(rule('special', row('mirror', 2))).toMatch(/a mirror of 2 disks\. It can be removed/);
    expect(rule('special', row('stripe', 1))).not.toContain('mirror');
    expect(rule('spare', row('stripe', 1))).toContain('cannot rescue');
  });
});

it('disks are named as in Linux', () => {
  expect([0, 25, 26, 51, 52, 99].map(diskName)).toEqual(['sda', 'sdz', 'sdaa', 'sdaz', 'sdba', 'sdcv']);
});
