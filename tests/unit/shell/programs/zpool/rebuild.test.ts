import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

const WRITE = 'dd if=/dev/urandom of=/tank/f bs=1M count=512; zpool sync';
const statusOf = (on: Shell) => on.run('PMX1', 'zpool status tank').text;

describe('a sequential resilver', () => {
  it('fills a newly attached mirror member, and is followed by a scrub', () => {
    const on = openShell('pair');
    on.run('PMX1', `zpool create -O compression=off tank sda; ${WRITE}; zpool attach -s tank sda sdb`);
    expect(statusOf(on)).toMatch(/scan: resilver \(mirror-0\) in progress since .*\n\t.* scanned.* issued/);
    expect(on.run('PMX1', 'zpool scrub tank').text).toBe('cannot scrub tank: currently resilvering\n');
    expect(on.run('PMX1', 'zpool attach tank sda sdc').text).toBe(
      'cannot attach sdc to sda: currently sequentially resilvering\n',
    );
    on.run('PMX1', 'zpool wait -t resilver tank');
    expect(statusOf(on)).toMatch(/scan: scrub in progress/);
    on.run('PMX1', 'zpool wait -t scrub tank');
    expect(statusOf(on)).toMatch(
      /scan: scrub repaired 0B .*\n {2}scan: resilvered \(mirror-0\) 512M in .* with 0 errors/,
    );
    const sum = on.run('PMX1', 'sha256sum /tank/f').text;
    on.run('PMX1', 'zpool offline tank sda');
    expect(on.run('PMX1', 'sha256sum /tank/f').text).toBe(sum);
  });

  it('replaces a device, and is cancelled when its target is detached', () => {
    const on = openShell('pair');
    on.run('PMX1', `zpool create -O compression=off tank mirror sda sdb; ${WRITE}`);
    on.run('PMX1', 'zpool replace -s tank sdb sdc; zpool detach tank sdc');
    expect(statusOf(on)).toMatch(/scan: resilver \(mirror-0\) canceled on/);
    on.run('PMX1', 'zpool replace -sw tank sdb sdc');
    expect(statusOf(on)).toMatch(/mirror-0 .*\n\t {4}sda .*\n\t {4}sdc .*\n\n/);
  });

  it('is refused for raidz', () => {
    const on = openShell('pair');
    on.run('PMX1', 'zpool create tank raidz1 sda sdb');
    expect(on.run('PMX1', 'zpool replace -s tank sdb sdc').text).toBe(
      'cannot replace sdb with sdc: only mirror and dRAID vdevs support sequential reconstruction\n',
    );
  });
});
