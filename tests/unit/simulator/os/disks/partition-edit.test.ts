import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  alignSector,
  firstFreeNumber,
  freeSectorRanges,
  largestFree,
  lastInFree,
  lastSectorOf,
  type PartitionDraft,
  withoutPartition,
  withPartition,
  withSortedPartitions,
} from '#simulator/os/disks/partition-edit.ts';
import { usableSectors } from '#simulator/os/disks/partition-tables.ts';

const disk = { sizeBytes: 2 ** 30 };
const EMPTY: PartitionDraft = { disk, partitions: [] };

function partition(number: number, firstSector: number, sectors: number) {
  return { number, firstSector, sectors, type: '8300', name: '', guid: '' };
}

const edits = fc.array(
  fc.record({
    isNew: fc.boolean(),
    number: fc.integer({ min: 1, max: 8 }),
    first: fc.integer({ min: 0, max: 2_200_000 }),
    sectors: fc.integer({ min: 1, max: 600_000 }),
  }),
  { maxLength: 20 },
);

const drafts = edits.map((list) =>
  list.reduce<PartitionDraft>(
    (draft, { isNew, number, first, sectors }) =>
      (isNew ? withPartition(draft, partition(number, first, sectors)) : withoutPartition(draft, number)) ??
      draft,
    EMPTY,
  ),
);

describe('a partition table that is edited', () => {
  it('has no overlapping partitions, and none outside the usable sectors', async () => {
    await fc.assert(
      fc.property(drafts, ({ partitions }) => {
        const inPlace = [...partitions].sort((a, b) => a.firstSector - b.firstSector);
        const { first, last } = usableSectors(disk);
        let next = first;
        for (const each of inPlace) {
          expect(each.firstSector).toBeGreaterThanOrEqual(next);
          next = lastSectorOf(each) + 1;
        }
        expect(next).toBeLessThanOrEqual(last + 1);
      }),
    );
  });

  it('accounts for every usable sector as used or free', async () => {
    await fc.assert(
      fc.property(drafts, (draft) => {
        const { first, last } = usableSectors(disk);
        const used = draft.partitions.reduce((sum, { sectors }) => sum + sectors, 0);
        const free = freeSectorRanges(draft).reduce((sum, each) => sum + each.last - each.first + 1, 0);
        expect(used + free).toBe(last - first + 1);
      }),
    );
  });

  it('accepts a partition that fills the largest free range, but not a larger one', async () => {
    await fc.assert(
      fc.property(drafts, (draft) => {
        const largest = largestFree(draft);
        const number = firstFreeNumber(draft);
        if (!largest) return;
        expect(lastInFree(draft, largest.first)).toBe(largest.last);
        const sectors = largest.last - largest.first + 1;
        expect(withPartition(draft, partition(number, largest.first, sectors))).toBeDefined();
        expect(withPartition(draft, partition(number, largest.first, sectors + 1))).toBeUndefined();
      }),
    );
  });

  it('aligns a sector or leaves it unchanged, and never moves it past a partition', async () => {
    await fc.assert(
      fc.property(drafts, fc.integer({ min: 34, max: 2_000_000 }), (draft, sector) => {
        const moved = alignSector(draft, sector, 2048);
        expect(moved === sector || moved % 2048 === 0).toBe(true);
        expect(Math.abs(moved - sector)).toBeLessThan(2048);
        const crossed = draft.partitions.some(
          ({ firstSector }) => firstSector > Math.min(moved, sector) && firstSector < Math.max(moved, sector),
        );
        expect(crossed).toBe(false);
      }),
    );
  });

  it('is renumbered by start sector without losing a partition', async () => {
    await fc.assert(
      fc.property(drafts, (draft) => {
        const { partitions } = withSortedPartitions(draft);
        expect(partitions.map(({ number }) => number)).toEqual(partitions.map((_, at) => at + 1));
        const starts = partitions.map(({ firstSector }) => firstSector);
        expect(starts).toEqual([...starts].sort((a, b) => a - b));
        expect(new Set(starts)).toEqual(new Set(draft.partitions.map(({ firstSector }) => firstSector)));
      }),
    );
  });
});
