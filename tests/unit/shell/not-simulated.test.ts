import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { expandNames } from '#shell/not-simulated.ts';
import { smartctl } from '#shell/programs/block/smartctl.ts';
import { isUnsimulatedFile } from '#shell/unsimulated-files.ts';
import { openShell } from '../support/shell.ts';

describe('what the simulator lacks', () => {
  const on = openShell('pair-qdevice');

  it('is listed in a compact notation', () => {
    expect(expandNames('-ab --all\n pv{s,scan} -{name}')).toEqual([
      '-a',
      '-b',
      '--all',
      'pvs',
      'pvscan',
      '-name',
    ]);
  });

  it.each([
    ['lsof', 'lsoff', 'command not found'],
    ['/usr/bin/perl', '/usr/bin/pearl', 'No such file'],
    ['type rsync', 'type rsink', 'not found'],
    ['ls -lZ', 'ls -ly', 'invalid option'],
    ['df --output=size', 'df --input=size', 'unrecognized option'],
    ['smartctl -s on /dev/sda', 'smartctl -Y /dev/sda', 'INVALID OPTION'],
    ['lvs --readonly', 'lvs --writeonly', 'unrecognized option'],
    ['find / -samefile x', 'find / -otherfile x', 'unknown predicate'],
    ['ps aux --sort=-rss', 'ps -o colour', 'unknown user-defined'],
    ['ip -d link', 'ip -x link', 'is unknown'],
    ['dpkg -L bash', 'dpkg --files bash', 'unknown option'],
    ['apt install htop', 'apt install htopp', 'Unable to locate'],
    ['man rsync', 'man rsink', 'No manual entry'],
    ['systemctl list-timers', 'systemctl list-clocks', 'Unknown command verb'],
    ['systemctl status postfix.service', 'systemctl status nginx', 'could not be found'],
    ['journalctl -u qmeventd', 'journalctl -u nginx', 'No entries'],
    ['corosync-quorumtool -m', 'corosync-quorumtool -z', 'invalid option'],
    ['pveceph osd create /dev/sda -db_dev x', 'pveceph osd create /dev/sda --fast', 'Unknown option'],
    ['pvesh create /cluster/backup --all 1', 'pvesh create /cluster/backups --all 1', 'handler defined'],
    ['cat /etc/vzdump.conf', 'cat /etc/vzdump.cfg', 'No such file'],
    ['cat /sys/block/sda/queue/scheduler', 'cat /sys/block/sdz/queue/scheduler', 'No such file'],
    [
      'echo 9 > /sys/module/zfs/parameters/zfs_txg_timeout',
      'echo 9 > /sys/module/zfs/parameters/zfs_arc_maximum',
      'Permission denied',
    ],
  ])('`%s` is not simulated, while `%s` is refused', (real, wrong, refusal) => {
    const answer = on.run('PMX1', real);
    expect(answer.text).toMatch(/: not simulated yet\n$/);
    expect(answer.exitCode).not.toBe(0);
    expect(on.run('PMX1', wrong).text).toContain(refusal);
  });

  it('includes the units and mounts of Ceph only where Ceph is installed', () => {
    const ceph = openShell('trio-ceph');
    for (const line of ['systemctl restart ceph-osd.target', 'ls /mnt/pve/cephfs']) {
      expect(ceph.run('PMX1', line).text).toContain('not simulated');
      expect(on.run('PMX1', line).text).toMatch(/not found|No such file/);
    }
  });

  it('does not include files that the simulator has, so a deleted one is reported as deleted', () => {
    const paths = Object.keys(on.world.os.PMX1?.files ?? {}).filter((path) => !path.startsWith('/usr/'));
    expect(paths.filter((path) => isUnsimulatedFile(on.world, 'PMX1', path))).toEqual([]);
  });
});

describe('an internal exception', () => {
  it.each([
    ['de', 'Abweichung melden'],
    ['en', 'Report a difference'],
  ] as const)('offers the report in %s, even when errors are redirected', (lang, offer) => {
    const spy = vi.spyOn(smartctl, 'run').mockImplementation(() => {
      throw new TypeError('broken');
    });
    onTestFinished(() => spy.mockRestore());
    const on = openShell();
    on.simulation.apply({
      kind: 'shell.open',
      session: 'tab',
      host: 'PMX1',
      columns: 80,
      rows: 24,
      lang,
    });
    const answer = on.run('tab', 'smartctl 2>/dev/null');
    expect(answer).toMatchObject({ text: expect.stringContaining(offer), exitCode: 70, mode: 'prompt' });
    expect(on.world.events.filter(({ type }) => type === 'shell.program-failed')).toHaveLength(1);
  });
});
