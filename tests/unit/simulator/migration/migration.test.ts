import { describe, expect, it } from 'vitest';
import type { ShellWorld } from '#shell/types.ts';
import { downtimes } from '#simulator/guests/heartbeat.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { openShell } from '../../support/shell.ts';
import { power, startPair, wait } from '../guests-on-zfs.ts';

/** Runs `qm migrate 100`, waits for it to end, and returns its log lines without timestamps. */
function migrate(simulation: Simulation<ShellWorld>, host: string, args: string): readonly string[] {
  openShell(simulation).type(
    host,
    `qm migrate 100 ${args} > /tmp/log 2>&1; echo "exit $?" >> /tmp/log`,
    3000,
  );
  wait(simulation, 4);
  return openShell(simulation)
    .type(host, 'cat /tmp/log', 3000)
    .text.split('\n')
    .map((line) => line.replace(/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d /, ''));
}

/** Returns the heartbeat timestamps, in seconds, on this host's copy of the VM's disk. */
function heartbeats(simulation: Simulation<ShellWorld>, host: string): readonly number[] {
  const disk = '/dev/zvol/tank/vm-100-disk-0';
  const text = openShell(simulation).type(host, `dd if=${disk} bs=1M count=1 2>/dev/null`, 3000).text;
  return (text.match(/^\d+$/gm) ?? []).map(Number);
}

function expectNoGap(simulation: Simulation<ShellWorld>, host: string): void {
  const seconds = heartbeats(simulation, host);
  expect(seconds.length).toBeGreaterThan(60);
  expect(seconds.every((second, index) => index === 0 || second === (seconds[index - 1] ?? 0) + 1)).toBe(
    true,
  );
}

const VOLUMES = 'zfs list -H -o name -t volume';
const LIVE = '--online --with-local-disks';

describe('a live migration', () => {
  it('copies a local disk and removes it from the source', () => {
    const simulation = startPair();
    const log = migrate(simulation, 'PMX1', `PMX2 ${LIVE}`);
    expect(log).toContain("found local disk 'vmdata:vm-100-disk-0' (attached)");
    expect(log).toContain('mirror-scsi0: transferred 0.0 B of 32.0 GiB (0.00%) in 0s');
    expect(log).toContain('migration status: completed');
    expect(log.at(-2)).toBe('exit 0');
    expect(openShell(simulation).type('PMX1', VOLUMES, 3000).text).toBe('');
    expectNoGap(simulation, 'PMX2');
    const [pause] = downtimes(simulation.world.guests.answering['100'] ?? []);
    expect((pause?.untilAtMs ?? Number.NaN) - (pause?.sinceMs ?? 0)).toBeLessThanOrEqual(100);
    expect(simulation.world.guests.lostData['100']).toBeUndefined();
  });

  it('transfers only the changes of a replicated disk, and reverses the replication job', () => {
    const simulation = startPair();
    openShell(simulation).type('PMX1', 'pvesr create-local-job 100-0 PMX2', 3000);
    wait(simulation, 3);
    const log = migrate(simulation, 'PMX1', `PMX2 ${LIVE}`);
    expect(log).toContain("found local, replicated disk 'vmdata:vm-100-disk-0' (attached)");
    expect(log).toContain("drive mirror re-using dirty bitmap 'repl_scsi0'");
    expect(log.find((line) => line.startsWith('incremental sync'))).toBeDefined();
    expect(log.find((line) => line.startsWith('mirror-scsi0: transferred 0.0 B of'))).toContain('KiB');
    expectNoGap(simulation, 'PMX2');
    expect(openShell(simulation).type('PMX1', VOLUMES, 3000).text).toBe('tank/vm-100-disk-0\n');
    expect(openShell(simulation).type('PMX1', 'cat /etc/pve/replication.cfg', 3000).text).toContain(
      '\ttarget PMX1\n\tsource PMX2\n',
    );
    wait(simulation, 20);
    expect(openShell(simulation).type('PMX2', 'cat /var/log/pve/replicate/100-0', 3000).text).toContain(
      'incremental sync',
    );
  });

  it('aborts when the target fails midway, and can be retried', () => {
    const simulation = startPair();
    openShell(simulation).type('PMX1', `qm migrate 100 PMX2 ${LIVE} > /tmp/log 2>&1 &`, 3000);
    wait(simulation, 0.5);
    power(simulation, 'PMX2', 'off');
    wait(simulation, 1);
    expect(openShell(simulation).type('PMX1', 'qm config 100', 3000).text).toContain('lock: migrate');
    power(simulation, 'PMX2', 'on');
    wait(simulation, 3);
    expect(openShell(simulation).type('PMX1', 'cat /tmp/log', 3000).text).toContain(
      'ERROR: online migrate failure - aborting',
    );
    expect(openShell(simulation).type('PMX1', 'qm config 100', 3000).text).not.toContain('lock');
    expect(openShell(simulation).type('PMX2', VOLUMES, 3000).text).toBe('');
    expect(downtimes(simulation.world.guests.answering['100'] ?? [])).toEqual([]);
    expect(migrate(simulation, 'PMX1', `PMX2 ${LIVE}`).at(-2)).toBe('exit 0');
  });

  it('loses no writes when the target learns of the moved config late', () => {
    const simulation = startPair();
    const inject = (fault: Fault) => simulation.apply({ kind: 'hardware.fault', fault });
    openShell(simulation).type('PMX1', `qm migrate 100 PMX2 ${LIVE} > /tmp/log 2>&1`);
    // By now the disk has been copied and the memory is being transferred.
    wait(simulation, 1.985);
    inject({ kind: 'partition', groups: [['PMX1', 'zeuge'], ['PMX2']] });
    wait(simulation, 0.5);
    inject({ kind: 'heal' });
    wait(simulation, 2);
    expect(openShell(simulation).type('PMX1', 'cat /tmp/log', 3000).text).toContain(
      'migration finished successfully',
    );
    expectNoGap(simulation, 'PMX2');
    openShell(simulation).type('PMX2', 'qm stop 100; qm start 100', 3000);
    wait(simulation, 1);
    expect(simulation.world.guests.lostData['100']).toBeUndefined();
  });

  it('leaves the VM on the source when the command is interrupted', () => {
    const simulation = startPair();
    openShell(simulation).type('PMX1', `timeout 5 qm migrate 100 PMX2 ${LIVE}`, 3000);
    wait(simulation, 1);
    expect(openShell(simulation).type('PMX1', 'qm list', 3000).text).toContain('running');
    expect(openShell(simulation).type('PMX1', 'qm config 100', 3000).text).not.toContain('lock');
    expect(openShell(simulation).type('PMX2', VOLUMES, 3000).text).toBe('');
  });

  it('leaves the VM running on the source when the target lacks space', () => {
    const simulation = startPair();
    openShell(simulation).type('PMX1', 'qm stop 100', 3000);
    const disk = '/dev/zvol/tank/vm-100-disk-0';
    openShell(simulation).type(
      'PMX1',
      `dd if=/dev/urandom of=${disk} bs=1M count=64 seek=1024 2>/dev/null; qm start 100`,
      3000,
    );
    wait(simulation, 1);
    const free = openShell(simulation).type('PMX2', 'zfs get -Hpo value available tank', 3000).text.trim();
    openShell(simulation).type(
      'PMX2',
      `zfs create -o reservation=${Number(free) - 32 * 2 ** 20} tank/others`,
      3000,
    );
    const log = migrate(simulation, 'PMX1', `PMX2 ${LIVE}`);
    expect(log).toContain(
      "ERROR: online migrate failure - block job (mirror) error: mirror-scsi0: 'mirror' has been cancelled",
    );
    expect(log.slice(-3)).toEqual(['migration problems', 'exit 255', '']);
    expect(openShell(simulation).type('PMX1', 'qm list', 3000).text).toContain('running');
    expect(openShell(simulation).type('PMX2', VOLUMES, 3000).text).toBe('');
    const written = heartbeats(simulation, 'PMX1').length;
    wait(simulation, 1);
    expect(heartbeats(simulation, 'PMX1').length).toBeGreaterThanOrEqual(written + 60);
  });
});

describe('a stopped VM', () => {
  it('migrates with its disk', () => {
    const simulation = startPair();
    openShell(simulation).type('PMX1', 'qm stop 100', 3000);
    const log = migrate(simulation, 'PMX1', 'PMX2');
    expect(log).toContain('copying local disk images');
    expect(log).toContain("volume 'vmdata:vm-100-disk-0' is 'vmdata:vm-100-disk-0' on the target");
    expect(log.at(-2)).toBe('exit 0');
    expect(openShell(simulation).type('PMX1', VOLUMES, 3000).text).toBe('');
    expect(openShell(simulation).type('PMX2', 'zfs list -Ht snapshot', 3000).text).toBe('');
    openShell(simulation).type('PMX2', 'qm start 100', 3000);
    wait(simulation, 1);
    expect(simulation.world.guests.lostData['100']).toBeUndefined();
  });

  it('keeps no snapshot after an aborted copy, and can migrate afterwards', () => {
    const simulation = startPair();
    openShell(simulation).type('PMX1', 'qm stop 100', 3000);
    const disk = '/dev/zvol/tank/vm-100-disk-0';
    openShell(simulation).type('PMX1', `dd if=/dev/urandom of=${disk} bs=1M count=2048 2>/dev/null`, 3000);
    wait(simulation, 1);
    openShell(simulation).type('PMX1', 'qm migrate 100 PMX2 > /tmp/log 2>&1 &', 3000);
    power(simulation, 'PMX2', 'off');
    wait(simulation, 1);
    power(simulation, 'PMX2', 'on');
    wait(simulation, 3);
    expect(openShell(simulation).type('PMX1', 'cat /tmp/log', 3000).text).toMatch(
      /send\/receive failed, cleaning up snapshot\(s\)\.\.\n.*ERROR: storage migration for /,
    );
    expect(openShell(simulation).type('PMX1', 'zfs list -Ht snapshot', 3000).text).toBe('');
    expect(migrate(simulation, 'PMX1', 'PMX2').at(-2)).toBe('exit 0');
  });
});

describe('a container', () => {
  it('can migrate while it is still booting', () => {
    const simulation = startPair();
    const template = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst';
    openShell(simulation).type('PMX1', `pct create 101 ${template} --rootfs vmdata:8 > /dev/null`, 3000);
    openShell(simulation).type('PMX1', 'pct start 101; pct migrate 101 PMX2 --restart > /tmp/log', 3000);
    wait(simulation, 0.5);
    expect(openShell(simulation).type('PMX2', 'pct list', 3000).text).toContain('running');
  });

  it('is stopped on the source and started on the target, without data loss', () => {
    const simulation = startPair();
    const template = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst';
    openShell(simulation).type('PMX1', `pct create 101 ${template} --rootfs vmdata:8 > /dev/null`, 3000);
    openShell(simulation).type('PMX1', 'pct start 101', 3000);
    wait(simulation, 1);
    expect(openShell(simulation).type('PMX1', 'pct migrate 101 PMX2', 3000).text).toBe(
      "can't migrate running container without --online or --restart\n",
    );
    openShell(simulation).type('PMX1', 'pct migrate 101 PMX2 --restart > /tmp/log', 3000);
    wait(simulation, 1);
    const log = openShell(simulation)
      .type('PMX1', 'cat /tmp/log', 3000)
      .text.replace(/^\S+ \S+ /gm, '');
    expect(log).toMatch(/^shutdown CT 101\nstarting migration of CT 101 to node 'PMX2'/);
    expect(log).toContain('start final cleanup\nstart container on target node\n');
    const gap = "awk 'NR > 1 && $1 > last + 1 { print $1 - last } { last = $1 }' /root/heartbeat";
    const [seconds] = openShell(simulation)
      .type('PMX2', `pct exec 101 -- ${gap}`, 3000)
      .text.split('\n')
      .map(Number);
    expect(seconds).toBeGreaterThan(3);
    expect(seconds).toBeLessThan(20);
    expect(simulation.world.guests.lostData['101']).toBeUndefined();
  });
});

/** Settings that keep a running VM on its node, and the error of the task. */
const BLOCKERS: readonly (readonly [setting: string, error: string])[] = [
  [
    'hostpci0: 0000:01:00.0',
    "migration aborted (duration 00:00:00): can't migrate VM which uses local devices: hostpci0",
  ],
  [
    'usb0: host=1234:5678',
    "migration aborted (duration 00:00:00): can't migrate VM which uses local devices: usb0",
  ],
  [
    'ide2: local:iso/debian.iso,media=cdrom',
    "Problem found while scanning volumes - can't migrate VM - check log",
  ],
];

describe('a live migration is blocked by', () => {
  it.each(BLOCKERS)('%s', (setting, error) => {
    const simulation = startPair();
    openShell(simulation).type('PMX1', `echo '${setting}' >> /etc/pve/qemu-server/100.conf`, 3000);
    const log = migrate(simulation, 'PMX1', `PMX2 ${LIVE}`);
    expect(log).toContain(`ERROR: ${error}`);
    expect(log.slice(-3)).toEqual(['migration aborted', 'exit 255', '']);
  });

  it('a local disk without --with-local-disks', () => {
    const log = migrate(startPair(), 'PMX1', 'PMX2 --online');
    expect(log).toContain(
      "can't migrate local disk 'vmdata:vm-100-disk-0': can't live migrate attached local disks without with-local-disks option",
    );
  });

  it('a storage that is not available on the target', () => {
    const simulation = startPair();
    openShell(simulation).type(
      'PMX1',
      "printf 'zfspool: vmdata\\n\\tpool tank\\n\\tnodes PMX1\\n' > /etc/pve/storage.cfg",
      3000,
    );
    expect(migrate(simulation, 'PMX1', `PMX2 ${LIVE}`)[0]).toBe(
      "storage 'vmdata' is not available on node 'PMX2'",
    );
  });
});
