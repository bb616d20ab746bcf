/** Frequent ZFS incidents: each is produced and then fixed as an administrator would. */
import { describe, expect, it } from 'vitest';
import { openShell } from '../../support/shell.ts';

const SLOP_SHIFT = '/sys/module/zfs/parameters/spa_slop_shift';

function poolOf(layout: string) {
  const terminal = openShell('pair');
  const run = (line: string) => terminal.run('PMX1', line);
  const ok = (line: string) => {
    const { exitCode, text } = run(line);
    expect(exitCode, `${line}: ${text}`).toBe(0);
    return text;
  };
  const disk = (kind: 'pull-disk' | 'plug-disk', name: string) => {
    terminal.fault({ kind, host: 'PMX1', disk: name });
    terminal.advance(30_000);
  };
  const reset = () => {
    terminal.fault({ kind: 'reset', host: 'PMX1' });
    terminal.advance(120_000);
    terminal.open('PMX1');
  };
  ok(`zpool create tank ${layout} && echo kept > /tank/file && zpool sync`);
  const available = () => Number(ok('zfs get -Hp -o value available tank'));
  return { run, ok, disk, reset, available };
}

describe('a single disk added by mistake', () => {
  it('can be removed from a pool of mirrors', () => {
    const { ok } = poolOf('mirror sda sdb');
    ok('zpool add -f tank sdc && zpool remove -w tank sdc');
    expect(ok('zpool list -v')).not.toContain('sdc');
    expect(ok('cat /tank/file')).toBe('kept\n');
  });

  it('can only be mirrored next to a RAIDZ', () => {
    const { ok, run } = poolOf('raidz1 sda sdb sdc');
    ok('zpool add -f tank sdd');
    expect(run('zpool remove tank sdd').text).toContain('not be raidz');
    expect(ok('zpool attach -w tank sdd sde && zpool status')).toMatch(/mirror-1 +ONLINE/);
  });

  it('is undone by an earlier checkpoint', () => {
    const { ok } = poolOf('raidz1 sda sdb sdc');
    ok('zpool checkpoint tank && zpool add -f tank sdd');
    ok('zpool export tank && zpool import --rewind-to-checkpoint tank');
    expect(ok('zpool status')).not.toContain('sdd');
    expect(ok('cat /tank/file')).toBe('kept\n');
  });

  it('suspends the pool when pulled, until it is back and the pool is cleared', () => {
    const { ok, disk } = poolOf('mirror sda sdb');
    ok('zpool add -f tank sdc');
    disk('pull-disk', 'sdc');
    expect(ok('zpool status')).toContain('state: SUSPENDED');
    disk('plug-disk', 'sdc');
    expect(ok('zpool clear tank && zpool status')).toContain('state: ONLINE');
    expect(ok('cat /tank/file')).toBe('kept\n');
  });
});

describe('a pool that is out of space', () => {
  it.each(['zfs destroy tank@old', 'zpool add tank mirror sdc sdd', `echo 6 > ${SLOP_SHIFT}`])(
    'gains free space from %s',
    (fix) => {
      const { ok, run, available } = poolOf('mirror sda sdb');
      ok(
        'dd if=/dev/urandom of=/tank/big bs=1M count=200 && zfs snapshot tank@old && rm /tank/big && zpool sync',
      );
      ok(`zfs create -o reservation=${available() - 10 * 2 ** 20} tank/reserved`);
      expect(run('zfs create -V 100M tank/disk').text).toContain('out of space');
      expect(ok('zfs list -H -o space tank').split('\t')[3]).toBe('200M');
      ok(`${fix} && zpool sync && zfs create -V 100M tank/disk`);
    },
  );

  it('has the default reserve again after a reboot, unless modprobe.d sets it', () => {
    const { ok, reset, available } = poolOf('mirror sda sdb');
    const gib = () => Math.round(available() / 2 ** 30);
    const before = gib();
    ok(`echo 6 > ${SLOP_SHIFT}`);
    const after = gib();
    expect(after).toBeGreaterThan(before);
    reset();
    expect(gib()).toBe(before);
    ok('echo options zfs spa_slop_shift=6 > /etc/modprobe.d/slop.conf; update-initramfs -u');
    reset();
    expect(gib()).toBe(after);
  });

  it.each([0, 32])('refuses spa_slop_shift %i', (shift) => {
    const { ok, run } = poolOf('sda');
    expect(run(`echo ${shift} > ${SLOP_SHIFT}`).text).toContain('Invalid argument');
    expect(ok(`cat ${SLOP_SHIFT}`)).toBe('5\n');
  });
});

describe('a pool that does not import', () => {
  it('needs -f after the host id has changed', () => {
    const { ok, run, reset } = poolOf('mirror sda sdb');
    ok('zgenhostid -f 0badcafe');
    reset();
    expect(run('zpool import tank').text).toContain('previously in use from another system');
    expect(ok('zpool import -f tank && cat /tank/file')).toBe('kept\n');
  });

  it('needs -m without its log device', () => {
    const { ok, run, disk } = poolOf('mirror sda sdb log sdc');
    ok('zpool export tank');
    disk('pull-disk', 'sdc');
    expect(run('zpool import tank').text).toContain("use '-m'");
    expect(ok('zpool import -m tank && cat /tank/file')).toBe('kept\n');
    expect(ok('zpool remove tank sdc && zpool status')).toContain('state: ONLINE');
  });
});
