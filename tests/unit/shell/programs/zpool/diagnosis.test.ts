import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

const FILES = 'for i in 1 2 3 4 5 6 7 8 9 10 11 12; do';

/** Creates a pool of this layout with twelve files, then silently corrupts `disks`. */
function damaged(layout: string, disks = ['sda']): Shell {
  const on = openShell('pair');
  on.run('PMX1', `zpool create -O compression=off tank ${layout}`);
  on.run('PMX1', `${FILES} dd if=/dev/urandom of=/tank/f$i bs=128k count=1; done; zpool sync`);
  for (const disk of disks) on.fault({ kind: 'corrupt-disk', host: 'PMX1', disk, fromMib: 0, mib: 2000 });
  return on;
}

const read = (upTo: number) => `${FILES} [ $i -gt ${upTo} ] || cat /tank/f$i > /dev/null; done`;
const stateOf = (on: Shell, disk: string) =>
  on
    .run('PMX1', 'zpool status tank')
    .text.match(new RegExp(`${disk} +(.*)`))?.[1]
    ?.replace(/ +/g, ' ');

describe('checksum errors on a device', () => {
  it('degrade it at the tenth error', () => {
    const on = damaged('mirror sda sdb');
    on.run('PMX1', read(9));
    expect(stateOf(on, 'sda')).toBe('ONLINE 0 0 9');
    on.run('PMX1', read(10));
    expect(stateOf(on, 'sda')).toBe('DEGRADED 0 0 10 too many errors');
    expect(on.run('PMX1', 'zpool events -H | grep -c statechange').text).toBe('1\n');
  });

  it('degrade it at its own checksum_n, or else at that of its parent vdev', () => {
    const on = damaged('mirror sda sdb');
    on.run('PMX1', 'zpool set checksum_n=3 tank mirror-0; zpool set checksum_n=5 tank sda');
    on.run('PMX1', read(4));
    expect(stateOf(on, 'sda')).toBe('ONLINE 0 0 4');
    on.run('PMX1', 'zpool set checksum_n=none tank sda');
    on.run('PMX1', 'cat /tank/f5 > /dev/null');
    expect(stateOf(on, 'sda')).toBe('DEGRADED 0 0 5 too many errors');
  });

  it('do not degrade it if they are more than ten minutes apart', () => {
    const on = damaged('mirror sda sdb');
    on.run('PMX1', read(6));
    on.advance(601_000);
    on.run('PMX1', read(12));
    expect(stateOf(on, 'sda')).toBe('ONLINE 0 0 12');
  });

  it('do not degrade it if a scrub finds them', () => {
    const on = damaged('mirror sda sdb');
    on.run('PMX1', 'zpool scrub -w tank; sleep 20');
    expect(stateOf(on, 'sda')).toMatch(/^ONLINE 0 0 [1-9]/);
  });

  it('found in metadata during an import are counted and reported, but do not degrade it', () => {
    const on = damaged('raidz1 sda sdb sdc', []);
    on.run('PMX1', 'zpool export tank');
    on.fault({ kind: 'corrupt-disk', host: 'PMX1', disk: 'sda', fromMib: 4, mib: 2000 });
    on.run('PMX1', 'zpool events -c; zpool import tank; sleep 20');
    expect(stateOf(on, 'sda')).toMatch(/^ONLINE 0 0 [1-9]\d+$/);
    expect(stateOf(on, 'sdb')).toBe('ONLINE 0 0 0');
    expect(on.run('PMX1', 'zpool events -v | grep -A 12 checksum$ | grep context | uniq').text).toBe(
      '        pool_context = 0x2\n',
    );
  });

  it('do not degrade it if other devices of the vdev have them too', () => {
    const on = damaged('raidz1 sda sdb sdc', ['sda', 'sdb']);
    on.run('PMX1', `${read(12)}; sleep 20`);
    expect(stateOf(on, 'sdb')).toMatch(/^ONLINE 0 0 \d\d/);
  });

  it('activate a hot spare, and are reset by zpool clear', () => {
    const on = damaged('mirror sda sdb spare sdc');
    on.run('PMX1', `${read(12)}; sleep 2; zpool wait -t resilver tank`);
    expect(on.run('PMX1', 'zpool status tank').text).toContain('spare-0');
    on.run('PMX1', 'zpool clear tank; sleep 2; zpool wait -t resilver tank');
    expect(stateOf(on, 'sda')).toBe('ONLINE 0 0 0');
  });

  it('do not degrade it while zed is stopped', () => {
    const on = damaged('mirror sda sdb');
    on.run('PMX1', `systemctl stop zfs-zed; ${read(12)}; sleep 20`);
    expect(stateOf(on, 'sda')).toBe('ONLINE 0 0 12');
  });
});
