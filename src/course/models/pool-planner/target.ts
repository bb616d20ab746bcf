/** Suggests an initial target layout for the reader's pool. */
import { MAX_DISKS } from '../expansion/own-pool.ts';
import { isData } from '../pool-design/purpose.ts';
import { diskCount, diskRow, type PoolRows, sizesOf, type VdevRow } from '../pool-design/rows.ts';

type Target = readonly VdevRow[];

/**
 * A way to improve the pool with free disks, whose sizes `free` lists in ascending order. Returns undefined if it
 * does not apply.
 */
type Strategy = (vdevs: Target, free: readonly number[]) => Target | undefined;

const smallest = (row: VdevRow): number => Math.min(...sizesOf(row));

const mirrorSingleDisks: Strategy = (vdevs, free) => {
  const left = [...free];
  const mirror = (size: number): VdevRow => {
    const at = left.findIndex((other) => other >= size);
    return at < 0
      ? { kind: 'stripe', ...diskRow([size]) }
      : { kind: 'mirror', ...diskRow([size, ...left.splice(at, 1)]) };
  };
  const target = vdevs.flatMap((row) => (row.kind === 'stripe' ? sizesOf(row).map(mirror) : [row]));
  return left.length < free.length ? target : undefined;
};

const addMatchingVdev: Strategy = (vdevs, free) => {
  const last = vdevs.at(-1);
  if (!last || last.kind === 'stripe') return undefined;
  const size = [smallest(last), ...free].find(
    (one) => free.filter((other) => other === one).length >= last.count,
  );
  return size === undefined ? undefined : [...vdevs, { ...last, sizes: [size] }];
};

const widenRaidz: Strategy = (vdevs, free) => {
  const raidz = vdevs.find(({ kind }) => kind.startsWith('raidz'));
  const size = raidz && free.find((one) => one >= smallest(raidz));
  if (!raidz || size === undefined) return undefined;
  return vdevs.with(vdevs.indexOf(raidz), { ...raidz, ...diskRow([...sizesOf(raidz), size]) });
};

/**
 * Suggests a target layout, preferably one that the free disks allow. Otherwise it assumes more disks like those in
 * the pool, which the planner then reports as missing.
 */
export function suggestTarget({ vdevs: all, free }: PoolRows): Target {
  const vdevs = all.filter(isData);
  const others = all.filter((row) => !isData(row));
  const assumed = vdevs.map((row) => (row.kind === 'stripe' ? row : { ...row, sizes: [smallest(row)] }));
  for (const disks of [free, assumed]) {
    const sizes = disks.flatMap(sizesOf).sort((a, b) => a - b);
    for (const strategy of [mirrorSingleDisks, addMatchingVdev, widenRaidz]) {
      const target = strategy(vdevs, sizes)?.concat(others);
      if (target && diskCount(target) <= MAX_DISKS) return target;
    }
  }
  return all;
}
