import { expect, test } from 'vitest';
import { meanFragmentation } from '#simulator/zfs/space/fragmentation.ts';
import { poolRawSpace, topLevelSpace } from '#simulator/zfs/space/space.ts';
import { liveTopLevels } from '#simulator/zfs/vdev/tree.ts';
import { PoolFixture } from '../pool-fixture.ts';

const KIB = 1024;

test('metaslabs are weighted by their free space, and those never written to count as 0', () => {
  const fragmented = [{ from: 0, to: 512 }];
  const whole = [{ from: 0, to: 512 * KIB * KIB }];
  expect(meanFragmentation([fragmented], 0)).toBe(100);
  expect(meanFragmentation([fragmented, whole], 0)).toBe(0);
  expect(meanFragmentation([fragmented], 3 * 512)).toBe(25);
});

test('small metaslabs that hold nothing do not make a new vdev fragmented', () => {
  const bench = new PoolFixture(['disk']);
  bench.pool.features = { spacemap_histogram: 'active' };
  const [top] = liveTopLevels(bench.pool);
  if (!top) throw new Error('no vdev');
  const small = { ...top, metaslabShift: 26, metaslabs: 15 };
  bench.pool.topLevels = [small];
  expect(topLevelSpace(bench.pool, small).fragmentation).toBe(0);
});

test('fragmentation is undefined without the spacemap_histogram feature', () => {
  const bench = new PoolFixture(['disk']);
  bench.pool.features = { spacemap_histogram: 'disabled' };
  const [top] = liveTopLevels(bench.pool);
  expect(top && topLevelSpace(bench.pool, top).fragmentation).toBeUndefined();
  expect(poolRawSpace(bench.pool).fragmentation).toBeUndefined();
});
