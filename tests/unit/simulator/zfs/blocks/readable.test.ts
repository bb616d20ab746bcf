import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { damagedBlocks, leafRange } from '#simulator/zfs/blocks/readable.ts';

it('maps a damaged range of a leaf to exactly the block stored there', async () => {
  const sectors = fc.integer({ min: 1, max: 1000 });
  await fc.assert(
    fc.property(
      sectors,
      sectors,
      fc.integer({ min: 1, max: 8 }),
      fc.nat(9),
      (offset, size, spread, block) => {
        const dva = { vdev: 0, offset: offset * 4096, allocatedBytes: size * 4096 };
        const one = { from: block, to: block + 1 };
        const damaged = [leafRange(spread, dva, one)];
        expect(damagedBlocks({ damaged }, spread, { count: 10 }, dva)).toEqual([one]);
      },
    ),
  );
});
