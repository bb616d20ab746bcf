/** A pool that a runaway program has filled. */
import { describe, expect, it } from 'vitest';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import { isFullPool } from '#simulator/zfs/space/full-pool.ts';
import { openShell } from '../../../support/shell.ts';

function pairWithPool() {
  const terminal = openShell('pair');
  const type = (line: string) => terminal.run('PMX1', line).text;
  type('zpool create tank mirror sda sdb');
  const fill = (isFull: boolean, pool = 'tank') =>
    terminal.simulation.apply({ kind: 'zfs.fill', host: 'PMX1', pool, isFull });
  const isFull = () => {
    const pool = poolByName(terminal.world, 'PMX1', 'tank');
    return pool && isFullPool(pool);
  };
  return { type, fill, isFull };
}

const WRITE_MORE = 'dd if=/dev/urandom of=/tank/more bs=1M count=10';

describe('a full pool', () => {
  it('rejects writes until the filler data is removed', () => {
    const { type, fill, isFull } = pairWithPool();
    expect(isFull()).toBe(false);
    fill(true);
    expect(isFull()).toBe(true);
    expect(type(WRITE_MORE)).toContain('No space left on device');
    expect(type('zfs list -H -o avail tank')).toBe('0B\n');
    fill(false);
    expect(isFull()).toBe(false);
    expect(type(WRITE_MORE)).toContain('10+0 records out');
  });

  it('can be freed by deleting runaway.log from its root', () => {
    const { type, fill, isFull } = pairWithPool();
    fill(true);
    expect(type('ls /tank')).toContain('runaway.log');
    type('rm /tank/runaway.log');
    expect(isFull()).toBe(false);
  });

  it('cannot be simulated for an unknown pool', () => {
    const { fill } = pairWithPool();
    expect(() => fill(true, 'rpool')).toThrow("Host 'PMX1' has no pool 'rpool'.");
  });
});
