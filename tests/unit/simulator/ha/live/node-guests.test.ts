import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const MINUTE_MS = 60_000;

/** Creates guests on PMX1: three with `onboot`, one without, and one managed by HA. */
function withGuests() {
  const cluster = openShell('trio');
  cluster.run('PMX1', 'qm create 100 --onboot 1; qm create 101; qm create 102 --onboot 1 --startup order=1');
  cluster.run('PMX1', "printf 'memory: 512\\nonboot: 1\\n' > /etc/pve/lxc/103.conf");
  cluster.run('PMX1', 'qm create 104 --onboot 1; ha-manager add vm:104 --state stopped');
  const running = () => Object.keys(cluster.world.guests.running.PMX1 ?? {}).sort();
  return { ...cluster, running };
}

describe('guests of a node', () => {
  it('start at boot if they have onboot, in their startup order', () => {
    const { run, advance, running, world } = withGuests();
    run('PMX1', 'reboot');
    advance(4 * MINUTE_MS);
    expect(running()).toEqual(['100', '102', '103']);
    const started = world.events.flatMap((event) =>
      event.type === 'guests.starting' && event.host === 'PMX1' ? [event.data] : [],
    );
    expect(started).toEqual([{ vmid: '102' }, { vmid: '100' }, { vmid: '103' }]);
  });

  it('start later by startall-onboot-delay', () => {
    const startOf = (delayS: number) => {
      const { run, advance, world } = withGuests();
      run('PMX1', `pvenode config set --startall-onboot-delay ${delayS}`);
      run('PMX1', 'reboot');
      advance(8 * MINUTE_MS);
      return world.events.find(({ type: event }) => event === 'guests.starting')?.atMs ?? 0;
    };
    expect(startOf(90) - startOf(0)).toBe(90_000);
  });

  it('are shut down before the node powers off', () => {
    const { run, advance, world } = withGuests();
    run('PMX1', 'qm start 100; pct start 103');
    advance(MINUTE_MS);
    run('PMX1', 'poweroff');
    advance(MINUTE_MS);
    const ends = world.events.flatMap((event) => (event.type === 'guests.ended' ? [event.data] : []));
    expect(ends).toEqual([
      { vmid: '103', reason: 'shutdown' },
      { vmid: '100', reason: 'shutdown' },
    ]);
    expect(world.hardware.hosts.PMX1?.power).toBe('off');
  });

  it('wait for quorum', () => {
    const { run, advance, running, fault } = withGuests();
    run('PMX1', 'poweroff');
    for (const host of ['PMX2', 'PMX3']) fault({ kind: 'power-off', host });
    advance(MINUTE_MS);
    fault({ kind: 'power-on', host: 'PMX1' });
    advance(3 * MINUTE_MS);
    expect(running()).toEqual([]);
    expect(run('PMX1', 'systemctl status pve-guests').text).toMatch(
      /activating \(start\).*waiting for quorum \.\.\./s,
    );
    expect(run('PMX1', 'pvenode task list --source active').text).toContain(':startall:');
    expect(run('PMX1', 'systemctl is-active pvescheduler; systemctl is-system-running').stdout).toBe(
      'inactive\nstarting\n',
    );
    fault({ kind: 'power-on', host: 'PMX2' });
    advance(3 * MINUTE_MS);
    expect(running()).toEqual(['100', '102', '103']);
    expect(run('PMX1', 'journalctl -b -u pve-guests').text).toMatch(
      /got quorum.*Starting VM 102.*Finished pve-guests/s,
    );
    expect(run('PMX1', 'systemctl is-active pve-guests pvescheduler').stdout).toBe('active\nactive\n');
  });

  it('start when the expected votes are lowered, and do not hold up a reboot before that', () => {
    const { run, advance, running, fault, world } = withGuests();
    for (const host of ['PMX2', 'PMX3']) fault({ kind: 'power-off', host });
    fault({ kind: 'reset', host: 'PMX1' });
    advance(2 * MINUTE_MS);
    run('PMX1', 'reboot');
    advance(4 * MINUTE_MS);
    expect(world.os.PMX1?.bootCount).toBe(3);
    expect(run('PMX1', 'pvenode task list --errors').text).toContain(':startall:');
    run('PMX1', 'pvecm expected 1');
    advance(MINUTE_MS);
    expect(running()).toEqual(['100', '102', '103']);
  });

  it('stay off when the waiting task is killed, and the scheduler starts', () => {
    const { run, advance, running, fault, world } = withGuests();
    for (const host of ['PMX2', 'PMX3']) fault({ kind: 'power-off', host });
    fault({ kind: 'reset', host: 'PMX1' });
    advance(2 * MINUTE_MS);
    run('PMX1', `kill -9 ${world.os.PMX1?.units['pve-guests']?.pid}; pvecm expected 1`);
    advance(MINUTE_MS);
    expect(run('PMX1', 'systemctl is-active pve-guests pvescheduler').stdout).toBe('failed\nactive\n');
    expect(running()).toEqual([]);
  });

  it('lose a backup lock at boot, also under HA, and stay off with any other lock', () => {
    const { run, advance, running } = withGuests();
    run('PMX1', 'for id in 100 104; do qm set $id --lock backup; done; qm set 102 --lock snapshot');
    run('PMX1', "echo 'lock: backup' >> /etc/pve/lxc/103.conf; reboot");
    advance(4 * MINUTE_MS);
    expect(running()).toEqual(['100', '103']);
    const { text } = run('PMX1', 'journalctl -b -u pve-guests');
    expect(text.match(/(?<=removed left over backup lock from ')\d+(?='!)/g)).toEqual(['100', '103', '104']);
    expect(text).toContain('Starting VM 102 failed: VM is locked (snapshot)');
    expect(run('PMX1', 'grep -h ^lock /etc/pve/qemu-server/*.conf').stdout).toBe('lock: snapshot\n');
  });

  it('also have a backup lock removed by pvenode startall', () => {
    const { run } = withGuests();
    run('PMX1', 'qm set 101 --lock backup');
    expect(run('PMX1', 'pvenode startall --vms 100').text).toContain(
      "removed left over backup lock from '101'!",
    );
  });

  it('are not started by HA while they are locked', () => {
    const { run, advance, running } = withGuests();
    run('PMX1', 'qm set 104 --lock snapshot; ha-manager set vm:104 --state started');
    advance(MINUTE_MS);
    expect(run('PMX1', 'journalctl -u pve-ha-lrm').text).toContain('VM is locked (snapshot)');
    expect(running()).toEqual([]);
  });

  it('shut down in reverse startup order, as tasks', () => {
    const { run, advance, world } = withGuests();
    run('PMX1', 'qm start 100; qm start 102');
    advance(MINUTE_MS);
    expect(run('PMX1', 'systemctl stop pve-guests').text).toContain('refuse manual start/stop');
    run('PMX1', 'reboot');
    advance(3 * MINUTE_MS);
    const steps = world.events.flatMap((event) =>
      event.type === 'guests.shutting-down' || event.type === 'guests.ended'
        ? [JSON.stringify(event.data).match(/\d+/)?.[0]]
        : [],
    );
    expect(steps).toEqual(['100', '100', '102', '102']);
    expect(run('PMX1', 'cat /var/log/pve/tasks/*/*stopall*').stdout).toBe(
      'Stopping VM 100 (timeout = 180 seconds)\nStopping VM 102 (timeout = 180 seconds)\nTASK OK\n',
    );
  });
});
