import { describe, expect, it } from 'vitest';
import { playScript } from '#cli/shell/script.ts';
import {
  applyToPool,
  type BlockAction,
  countBlocks,
  NEW_POOL,
  POOL_BLOCKS,
  spaceOf,
} from '#course/models/storage/shared-blocks.ts';
import { inPool, onPartitions } from '#course/models/storage/shared-space.ts';
import { startSimulation } from '#shell/simulation.ts';
import { POOL_PRESETS, SNAPSHOT_PRESETS } from '#widgets/explorables/zfs/shared-blocks/settings.ts';

const poolAfter = (...actions: BlockAction[]) => actions.reduce(applyToPool, NEW_POOL);
const { changed, twice, full, clone, send } = SNAPSHOT_PRESETS;

describe('snapshots', () => {
  it.each<[string, readonly BlockAction[]]>([
    ['one snapshot', changed],
    ['two that share old blocks', twice],
    ['after destroying one of them', [...twice, ['destroy', 0]]],
    ['after deleting everything', [...changed, ['snapshot'], ['delete']]],
    ['after a rollback', [...changed, ['snapshot'], ['write', 0], ['rollback']]],
  ])('USED and REFER agree with the simulator: %s', (_, actions) => {
    const write = (file: number) => `dd if=/dev/urandom of=/tank/d/${file} bs=1M count=4`;
    const commands = actions.map((action, at) => {
      const { snapshots, snapshotsTaken } = poolAfter(...actions.slice(0, at));
      if (action[0] === 'write') return write(action[1]);
      if (action[0] === 'destroy') return `zfs destroy tank/d@${snapshots[action[1]]?.number}`;
      if (action[0] === 'rollback') return `zfs rollback tank/d@${snapshotsTaken}`;
      return action[0] === 'delete' ? 'rm /tank/d/*' : `zfs snapshot tank/d@${snapshotsTaken + 1}`;
    });
    const setup = ['zpool create tank mirror sda sdb; zfs create tank/d', ...[0, 1, 2, 3, 4, 5].map(write)];
    const list = 'zpool sync; zfs list -Hp -r -t all -o used,refer tank/d';
    const script = [...setup, ...commands, list].map((line) => `PMX1# ${line}`).join('\n');
    const output = playScript(startSimulation('pair', 1), script, 'PMX1');
    const simulated = [...output.matchAll(/^(\d+)\s+(\d+)$/gm)].map((row) =>
      row.slice(1).map((bytes) => Math.round(Number(bytes) / 2 ** 22)),
    );
    const pool = poolAfter(...actions);
    const { byDataset, bySnapshots, unique } = spaceOf(pool);
    expect(simulated).toEqual([
      [byDataset + bySnapshots, byDataset],
      ...pool.snapshots.map(({ births }, at) => [unique[at], countBlocks(births)]),
    ]);
  });

  it('can fill the pool until one is destroyed', () => {
    const pool = poolAfter(...full);
    expect([pool.event.kind, spaceOf(pool).total, spaceOf(pool).byDataset]).toEqual(['full', POOL_BLOCKS, 6]);
    expect(applyToPool(pool, ['destroy', 0]).growth).toBe(-6);
  });

  it('cannot be destroyed while they have a clone, which uses space only for its changes', () => {
    expect(spaceOf(poolAfter(...clone))).toMatchObject({ byClone: 1, total: 7 });
    expect(poolAfter(...clone, ['destroy', 0]).event.kind).toBe('has-clone');
    expect(poolAfter(...clone, ['destroy-clone'], ['destroy', 0]).snapshots).toEqual([]);
  });

  it('are sent incrementally only while a common one exists', () => {
    expect(poolAfter(...send).event).toMatchObject({ base: { number: 1 }, blocks: [0, 2, 0, 0, 3, 0] });
    expect(poolAfter(...send, ['send']).event.kind).toBe('up-to-date');
    expect(poolAfter(...send, ['destroy', 0], ['destroy', 0], ['snapshot'], ['send']).event).toMatchObject({
      base: undefined,
      blocks: [1, 2, 1, 1, 3, 1],
    });
  });
});

it('a pool fits what partitions cannot, and needs a quota or reservation against a runaway dataset', () => {
  const { logs, runaway, quota } = POOL_PRESETS;
  expect(onPartitions(logs)).toEqual({ home: 2, var: 8, db: 5 });
  expect(inPool(logs)).toEqual({ home: 2, var: 12, db: 5 });
  expect(inPool(runaway)).toEqual({ home: 2, var: 22, db: 0 });
  expect(inPool(quota)).toEqual({ home: 2, var: 12, db: 5 });
  expect(inPool({ ...runaway, hasReservation: true })).toEqual({ home: 2, var: 14, db: 5 });
});
