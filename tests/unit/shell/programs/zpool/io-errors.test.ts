import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

function poolOn(layout: string): Shell {
  const on = openShell('pair');
  on.run('PMX1', `zpool create -O compression=off tank ${layout}`);
  on.run('PMX1', 'dd if=/dev/urandom of=/tank/f bs=1M count=16; zpool sync');
  return on;
}

function injectErrors(on: Shell, disk: string, readPercent: number, writePercent: number): void {
  on.fault({ kind: 'disk-errors', host: 'PMX1', disk, readPercent, writePercent });
}

const statusOf = (on: Shell) => on.run('PMX1', 'zpool status tank').text;
const stateOf = (on: Shell, disk: string) =>
  statusOf(on)
    .match(new RegExp(`${disk} +(.*)`))?.[1]
    ?.replace(/ +/g, ' ');
const WRITE = 'dd if=/dev/urandom of=/tank/g bs=1M count=4; zpool sync';

describe('a disk with I/O errors', () => {
  it('has its write errors counted, and is faulted after fifteen seconds', () => {
    const on = poolOn('mirror sda sdb');
    injectErrors(on, 'sdb', 0, 100);
    on.run('PMX1', WRITE);
    expect(stateOf(on, 'sda')).toBe('ONLINE 0 0 0');
    expect(stateOf(on, 'sdb')).toMatch(/^ONLINE 0 [1-9]\d* 0$/);
    on.advance(14_000);
    expect(stateOf(on, 'sdb')).toMatch(/^ONLINE/);
    on.advance(2_000);
    expect(stateOf(on, 'sdb')).toMatch(/^FAULTED 0 [1-9]\d* 0 too many errors$/);
    expect(on.run('PMX1', 'zpool events -H | cut -f2 | uniq | tail -n 4').text).toBe(
      [
        'sysevent.fs.zfs.config_sync',
        'ereport.fs.zfs.io',
        'resource.fs.zfs.statechange',
        'sysevent.fs.zfs.config_sync',
        '',
      ].join('\n'),
    );
  });

  it('is marked as removed instead of faulted if it is pulled', () => {
    const on = poolOn('mirror sda sdb');
    injectErrors(on, 'sdb', 0, 100);
    on.run('PMX1', WRITE);
    on.fault({ kind: 'pull-disk', host: 'PMX1', disk: 'sdb' });
    on.advance(30_000);
    expect(stateOf(on, 'sdb')).toMatch(/^REMOVED/);
  });

  it('is resilvered once it works again', () => {
    const on = poolOn('mirror sda sdb');
    injectErrors(on, 'sdb', 0, 100);
    on.run('PMX1', `${WRITE}; sleep 16`);
    injectErrors(on, 'sdb', 0, 0);
    on.run('PMX1', 'zpool clear tank; zpool sync; zpool wait -t resilver tank');
    expect(stateOf(on, 'sdb')).toBe('ONLINE 0 0 0');
    expect(statusOf(on)).toMatch(/resilvered [\d.]+M in/);
  });

  it('has its read errors counted, while the data is reconstructed from parity', () => {
    const on = poolOn('raidz1 sda sdb sdc');
    const before = on.run('PMX1', 'sha256sum /tank/f').text;
    injectErrors(on, 'sdc', 30, 0);
    expect(on.run('PMX1', 'sha256sum /tank/f').text).toBe(before);
    expect(stateOf(on, 'sdc')).toMatch(/^ONLINE [1-9]\d* 0 0$/);
    expect(statusOf(on)).toContain('errors: No known data errors');
  });

  it('is repaired where a scrub could not read it', () => {
    const on = poolOn('mirror sda sdb');
    injectErrors(on, 'sdb', 20, 0);
    on.run('PMX1', 'zpool scrub -w tank');
    expect(statusOf(on)).toMatch(/scrub repaired [1-9][\d.]*[KM] in/);
    expect(stateOf(on, 'sdb')).toMatch(/^ONLINE [1-9]\d* 0 0$/);
  });

  it('loses a file without redundancy, and zpool status -v names the file', () => {
    const on = poolOn('sda');
    injectErrors(on, 'sda', 100, 0);
    expect(on.run('PMX1', 'cat /tank/f > /dev/null').text).toBe('cat: /tank/f: Input/output error\n');
    expect(on.run('PMX1', 'zpool status -v tank').text).toContain('/tank/f\n');
    expect(on.run('PMX1', 'zpool events -H | grep -c ereport.fs.zfs.data').text).toBe('1\n');
  });

  it('suspends the pool on write errors if it is the only disk', () => {
    const on = poolOn('sda');
    injectErrors(on, 'sda', 0, 100);
    on.run('PMX1', 'echo x > /tank/x');
    on.advance(6_000);
    expect(statusOf(on)).toContain('state: SUSPENDED');
    expect(on.run('PMX1', 'zpool sync tank')).toMatchObject({
      text: "sync 'tank' failed: pool I/O is currently suspended\n",
      exitCode: 1,
    });
    expect(on.run('PMX1', 'zpool status -v tank').text).toContain('        <metadata>:<0x0>\n');
    injectErrors(on, 'sda', 0, 0);
    on.run('PMX1', 'zpool clear tank');
    expect(stateOf(on, 'sda')).toBe('ONLINE 0 0 0');
  });
});
