import { expect, it } from 'vitest';
import { QUESTION_DESIGN } from '#widgets/explorables/zfs/capacity-calculator/CapacityCalculator.tsx';
import { designGroups } from '#widgets/explorables/zfs/capacity-calculator/groups.ts';

it.each([
  [128, 1, { data: 4, parity: 2, padding: 0 }],
  [16, 1, { data: 4, parity: 2, padding: 0 }],
  [8, 1, { data: 2, parity: 2, padding: 2 }],
  [16, 2, { data: 2, parity: 2, padding: 2 }],
  [4, 1, { data: 2, parity: 4, padding: 0 }],
])(
  'a row of a six-disk RAIDZ2 shows the sectors of %i KiB blocks at a ratio of %i',
  (kib, ratio, expected) => {
    const design = { ...QUESTION_DESIGN, recordBytes: kib * 1024, ratio };
    const [vdev] = designGroups('en', design, { used: 30, scale: { largestBytes: design.rack[0], rows: 3 } });
    const counts = { data: 0, parity: 0, padding: 0 };
    for (const { isParity, isPadding } of vdev.disks.flatMap(({ sectors }) => sectors))
      counts[isParity ? 'parity' : isPadding ? 'padding' : 'data'] += 1;
    expect(counts).toEqual(expected);
  },
);
