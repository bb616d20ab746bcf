/** Random requests for the pool planner, whose targets resemble the start so that many can be reached. */
import * as fc from 'fast-check';
import type { PlanRequest } from '#course/models/expand-pool/plan-request.ts';
import { diskCatalogue } from '#course/models/pool-setup/design.ts';
import { byPurpose } from '#course/models/pool-setup/purpose.ts';
import { diskCount, diskRow, sizesOf, type VdevRow } from '#course/models/pool-setup/rows.ts';

/** Larger pools only make the tests slower. */
const MAX_DISKS = 24;

const size = fc.constantFrom(diskCatalogue.ssd960, 4e12, diskCatalogue.hdd4, 20e12, 22e12);

const shapes: readonly Omit<VdevRow, 'sizes'>[] = [
  { kind: 'mirror', count: 2 },
  { kind: 'mirror', count: 2 },
  { kind: 'mirror', count: 2 },
  { kind: 'mirror', count: 3 },
  { kind: 'stripe', count: 1 },
  { kind: 'raidz1', count: 3 },
  { kind: 'raidz2', count: 4 },
  { kind: 'draid1', count: 3 },
];
const otherShapes: readonly Omit<VdevRow, 'sizes'>[] = [
  { purpose: 'special', kind: 'mirror', count: 2 },
  { purpose: 'special', kind: 'stripe', count: 1 },
  { purpose: 'log', kind: 'mirror', count: 2 },
  { purpose: 'log', kind: 'stripe', count: 1 },
  { purpose: 'cache', kind: 'stripe', count: 2 },
  { purpose: 'spare', kind: 'stripe', count: 1 },
];

const rowOf = (from: readonly Omit<VdevRow, 'sizes'>[]): fc.Arbitrary<VdevRow> =>
  fc
    .tuple(fc.constantFrom(...from), size, fc.option(size, { freq: 2 }), fc.nat(3))
    .map(([shape, first, second, mix]) => ({
      ...shape,
      sizes: second && mix === 0 ? [first, second] : [first],
    }));

type Change = 'keep' | 'drop' | 'resize' | 'widen' | 'narrow';
const change = fc.tuple(fc.constantFrom<Change>('keep', 'keep', 'drop', 'resize', 'widen', 'narrow'), size);

function changed(row: VdevRow, [how, bytes]: readonly [Change, number]): VdevRow[] {
  if (how === 'drop') return [];
  if (how === 'resize') return [{ ...row, sizes: [bytes] }];
  if (how === 'widen') return [{ ...row, count: row.count + 1 }];
  if (how === 'keep' || row.kind !== 'mirror') return [row];
  return [{ ...row, kind: row.count === 2 ? 'stripe' : 'mirror', ...diskRow(sizesOf(row).slice(1)) }];
}

export const requests: fc.Arbitrary<PlanRequest> = fc
  .record({
    data: fc.array(fc.tuple(rowOf(shapes), change), { minLength: 1, maxLength: 3 }),
    others: fc.array(fc.tuple(rowOf(otherShapes), change), { maxLength: 2 }),
    added: fc.array(rowOf([...shapes, ...otherShapes]), { maxLength: 2 }),
    free: fc.array(fc.record({ count: fc.integer({ min: 1, max: 4 }), sizes: fc.tuple(size) }), {
      minLength: 1,
      maxLength: 4,
    }),
    version: fc.constantFrom('2.1', '2.3', '2.4'),
    used: fc.constantFrom(0, 20, 45, 80),
  })
  .map(({ data, others, added, ...rest }) => {
    const rows = [...data, ...others];
    const wanted = [...rows.flatMap(([row, how]) => changed(row, how)), ...added];
    return { ...rest, ashift: 12, start: rows.map(([row]) => row), wanted: wanted.sort(byPurpose) };
  })
  .filter(
    ({ start, free, wanted }) => Math.max(diskCount([...start, ...free]), diskCount(wanted)) <= MAX_DISKS,
  );
