import { expect, test } from 'vitest';
import { changePass } from '#simulator/zfs/pool/passes.ts';
import { beginScan, pauseScrub } from '#simulator/zfs/scan.ts';
import { poolLeaves } from '#simulator/zfs/vdev/tree.ts';
import { HOST, PoolFixture } from './pool-fixture.ts';

const NOT_RUNNING = { ok: false, refusal: { rule: 'scrub.not-running' } };

test('only a scrub can be paused, and only once', () => {
  const bench = new PoolFixture(['mirror2']);
  const { ctx, pool } = bench;
  expect(pauseScrub(ctx, HOST, pool)).toEqual(NOT_RUNNING);
  beginScan(ctx, HOST, pool, 'resilver');
  expect(pauseScrub(ctx, HOST, pool)).toEqual(NOT_RUNNING);
  beginScan(ctx, HOST, pool, 'scrub');
  expect(pauseScrub(ctx, HOST, pool)).toEqual({ ok: true });
  expect(pauseScrub(ctx, HOST, pool)).toEqual({ ok: false, refusal: { rule: 'scrub.paused' } });
});

test.each(['trim', 'initialize'] as const)('%s emits an event when it finishes', (what) => {
  const bench = new PoolFixture(['disk']);
  const [leaf] = poolLeaves(bench.pool);
  if (!leaf) throw new Error('no leaf');
  expect(changePass(bench.ctx, HOST, bench.pool, leaf.guid, what, 'start').ok).toBe(true);
  bench.advance(3_600_000);
  expect(poolLeaves(bench.pool)[0]?.[what]?.state).toBe('complete');
  const finished = bench.world.events.filter(({ type }) => type === 'zfs.pass-finished');
  expect(finished.map(({ data }) => data)).toEqual([{ pool: 'tank', device: leaf.path, what }]);
});
