import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const FILES = [1, 2, 3, 4].map((number) => `/root/d${number}`).join(' ');

describe('a vdev that was removed', () => {
  it('has its data moved to the next vdev', () => {
    const on = openShell('pair');
    on.run(
      'PMX1',
      `truncate -s 10G ${FILES}; zpool create -O compression=off tank /root/d1 /root/d2 /root/d3`,
    );
    on.run('PMX1', 'dd if=/dev/urandom of=/tank/f bs=1M count=30 status=none; zpool sync');
    const taken = (file: string) =>
      Number(on.run('PMX1', `zpool list -Hpv tank | awk '$1 == "${file}" { print $3 }'`).text);
    const before = { d1: taken('/root/d1'), d3: taken('/root/d3') };
    on.run('PMX1', 'zpool remove -w tank /root/d2');
    expect(taken('/root/d3') - before.d3).toBeGreaterThan(8_000_000);
    expect(taken('/root/d1') - before.d1).toBeLessThan(2_000_000);
    expect(on.run('PMX1', 'zpool list -v tank').text).toContain('  indirect-1  ');
  });

  it('is not listed as indirect if it was a special vdev, but its mapping uses memory', () => {
    const on = openShell('pair');
    on.run('PMX1', `truncate -s 1G ${FILES}; zpool create -f tank /root/d1 special /root/d2; touch /tank/f`);
    on.run('PMX1', 'zpool sync; zpool remove -w tank /root/d2');
    expect(on.run('PMX1', 'zpool list -v tank').text).not.toContain('indirect');
    expect(on.run('PMX1', 'zpool status tank').text).toMatch(
      /\t\d+ memory used for removed device mappings\n/,
    );
  });
});
