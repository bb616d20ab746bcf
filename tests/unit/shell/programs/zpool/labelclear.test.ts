import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

function withPool(...lines: string[]): Shell {
  const on = openShell('pair');
  for (const line of lines) expect(on.run('PMX1', line).exitCode, line).toBe(0);
  return on;
}

describe('zpool labelclear', () => {
  it.each([
    ['mirror sda sdb', 'ACTIVE'],
    ['sda spare sdb', 'SPARE'],
    ['sda cache sdb', 'L2CACHE'],
  ])('refuses a disk that the pool "%s" has open, even with -f', (layout, state) => {
    expect(withPool(`zpool create data ${layout}`).run('PMX1', 'zpool labelclear -f sdb')).toMatchObject({
      text: `/dev/sdb1 is a member (${state}) of pool "data". Offline the disk first to clear its label.\n`,
      exitCode: 1,
    });
  });

  it.each(['offline', 'offline -f'])(
    'clears a disk after "%s" only with -f, so that it can replace itself',
    (verb) => {
      const on = withPool('zpool create data mirror sda sdb', `zpool ${verb} data sdb`);
      expect(on.run('PMX1', 'zpool labelclear sdb').text).toBe(
        '/dev/sdb1 is a member (ACTIVE) of pool "data"\n',
      );
      expect(on.run('PMX1', 'zpool labelclear -f sdb')).toMatchObject({ text: '', exitCode: 0 });
      expect(on.run('PMX1', 'zpool labelclear -f sdb').text).toContain('failed to read label');
      expect(on.run('PMX1', 'zpool replace data sdb')).toMatchObject({ text: '', exitCode: 0 });
      on.advance(60_000);
      expect(on.run('PMX1', 'zpool list -Ho health data').text).toBe('ONLINE\n');
    },
  );

  it('does not bring a cleared disk back online', () => {
    const on = withPool(
      'zpool create data mirror sda sdb',
      'zpool offline data sdb',
      'zpool labelclear -f sdb',
    );
    on.run('PMX1', 'zpool online data sdb');
    expect(on.run('PMX1', 'zpool status data').text).toMatch(/sdb +(UNAVAIL|FAULTED)/);
  });
});
