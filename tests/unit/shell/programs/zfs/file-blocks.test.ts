import { expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

it("includes indirect blocks in a file's block count, with fewer for a file of zeros", () => {
  const on = openShell('pair');
  on.run('PMX1', 'zpool create -o ashift=12 -O compression=off tank mirror sda sdb');
  on.run(
    'PMX1',
    'dd if=/dev/urandom of=/tank/one bs=128K count=1; dd if=/dev/urandom of=/tank/two bs=128K count=2',
  );
  on.run(
    'PMX1',
    'dd if=/dev/urandom of=/tank/random bs=1M count=64; dd if=/dev/zero of=/tank/zeros bs=1M count=64',
  );
  on.run('PMX1', 'zpool sync');
  const blocks = (name: string) => Number(on.run('PMX1', `stat -c %b /tank/${name}`).text);
  // One record needs no indirect block; two need one, stored in two copies. The dnode counts as one more block.
  expect(blocks('one')).toBe(256 + 1);
  expect(blocks('two')).toBe(512 + 2 * 8 + 1);
  expect(blocks('zeros')).toBeGreaterThan(64 * 2048 + 1);
  expect(blocks('zeros')).toBeLessThan(blocks('random'));
  expect(on.run('PMX1', 'du /tank/two').text).toBe('265\t/tank/two\n');
});
