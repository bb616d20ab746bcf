import { expect, it } from 'vitest';
import { blockSpaceRange } from '#simulator/zfs/blocks/damage.ts';
import { openShell } from '../../../support/shell.ts';

const MIB = 1024 * 1024;

it('blocks begin 4 MiB into a device, after two labels and the boot area', () => {
  expect(blockSpaceRange({ from: MIB, to: 5 * MIB })).toEqual({ from: 0, to: MIB });
});

it('a checksum event names the block that was overwritten', () => {
  const on = openShell('pair');
  const run = (line: string) => on.run('PMX1', line).text;
  run('truncate -s 256M /root/a /root/b; zpool create tank mirror /root/a /root/b');
  run('dd if=/dev/urandom of=/tank/file bs=1M count=64; sync');
  run('dd if=/dev/urandom of=/root/a bs=512 count=1 seek=65536 conv=notrunc; zpool scrub -w tank');
  const events = run('zpool events -v');
  const [offset, size] = ['zio_offset', 'zio_size'].map((field) =>
    Number(new RegExp(`${field} = (0x\\w+)`).exec(events)?.[1]),
  );
  expect(offset).toBeLessThanOrEqual(32 * MIB);
  expect(offset + size).toBeGreaterThan(32 * MIB);
});
