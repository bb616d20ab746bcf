/** Tests the downtime and data loss of guests with disks on Ceph when nodes fail. */
import { describe, expect, it } from 'vitest';
import type { ShellWorld } from '#shell/types.ts';
import { downtimes } from '#simulator/guests/heartbeat.ts';
import { openShell, type Shell } from '../../support/shell.ts';

const SECOND_MS = 1000;
const MINUTE_MS = 60 * SECOND_MS;

/** Returns the durations of a guest's outages, in whole seconds. */
function gaps({ guests, kernel }: Readonly<ShellWorld>, vmid: string): readonly number[] {
  return downtimes(guests.answering[vmid] ?? []).map(({ sinceMs, untilAtMs = kernel.nowMs }) =>
    Math.round((untilAtMs - sinceMs) / SECOND_MS),
  );
}

function power(terminal: Shell, state: 'on' | 'off', ...hosts: readonly string[]): void {
  for (const host of hosts) terminal.fault({ kind: `power-${state}`, host });
}

describe('a VM on an RBD storage', () => {
  it('hangs until a failed node is marked down, then continues with two copies', () => {
    const terminal = openShell('trio-ceph');
    power(terminal, 'off', 'PMX3');
    terminal.advance(MINUTE_MS);
    expect(gaps(terminal.world, '100')).toEqual([26]);
  });

  it('is not interrupted by a failed disk or a clean node shutdown', () => {
    const terminal = openShell('trio-ceph');
    terminal.fault({ kind: 'pull-disk', host: 'PMX2', disk: 'nvme0n1' });
    terminal.advance(MINUTE_MS);
    terminal.fault({ kind: 'plug-disk', host: 'PMX2', disk: 'nvme0n1' });
    terminal.advance(20 * MINUTE_MS);
    terminal.run('PMX3', 'poweroff');
    terminal.advance(MINUTE_MS);
    expect(terminal.world.hardware.hosts.PMX3?.power).toBe('off');
    expect(gaps(terminal.world, '100')).toEqual([]);
  });

  it('loses nothing by running for less than a second between two interruptions', () => {
    const terminal = openShell('trio-ceph');
    terminal.run('PMX1', 'qm suspend 100; sleep 60; qm resume 100; qm suspend 100; sleep 60; qm resume 100');
    expect(gaps(terminal.world, '100')).toHaveLength(2);
    expect(terminal.world.guests.lostData).toEqual({});
  });

  it('still depends on its disk after its configuration was moved away', () => {
    const terminal = openShell('trio-ceph');
    terminal.run('PMX2', 'mv /etc/pve/nodes/PMX1/qemu-server/100.conf /etc/pve/qemu-server/');
    power(terminal, 'off', 'PMX2', 'PMX3');
    terminal.advance(MINUTE_MS);
    expect(terminal.world.guests.running.PMX1?.['100']).toMatchObject({ isHanging: true });
  });

  it('hangs while two of three nodes are down, then continues without data loss', () => {
    const terminal = openShell('trio-ceph');
    power(terminal, 'off', 'PMX2', 'PMX3');
    terminal.advance(30 * MINUTE_MS);
    expect(terminal.world.guests.running.PMX1?.['100']).toMatchObject({ phase: 'up', isHanging: true });
    power(terminal, 'on', 'PMX2');
    terminal.advance(5 * MINUTE_MS);
    const { running, lostData } = terminal.world.guests;
    expect(running.PMX1?.['100']).not.toHaveProperty('isHanging');
    expect(lostData).toEqual({});
    const [gap = 0, ...others] = gaps(terminal.world, '100');
    expect(others).toEqual([]);
    expect(gap).toBeGreaterThan(30 * 60);
    expect(gap).toBeLessThan(32 * 60);
  });

  it('fails over without losing acknowledged writes', () => {
    const terminal = openShell('talk-screenshot');
    power(terminal, 'off', 'PMX1');
    terminal.advance(5 * MINUTE_MS);
    const { guests } = terminal.world;
    const nodes = Object.keys(guests.running).filter((host) => guests.running[host]?.['100']);
    expect(nodes).toHaveLength(1);
    expect(nodes).not.toContain('PMX1');
    expect(guests.lostData).toEqual({});
    expect(gaps(terminal.world, '100')).toHaveLength(1);
  });

  it('migrates live without copying its disk', () => {
    const terminal = openShell('trio-ceph');
    const { text, exitCode } = terminal.run('PMX1', 'qm migrate 100 PMX2 --online');
    expect(exitCode).toBe(0);
    expect(text).not.toMatch(/mirror|local disk/);
    expect(terminal.run('PMX2', 'qm config 100').text).toContain('scsi0: vm_nvme:vm-100-disk-0,size=32G');
    expect(terminal.world.guests.running.PMX2?.['100']?.phase).toBe('up');
    terminal.advance(MINUTE_MS);
    expect([gaps(terminal.world, '100'), terminal.world.guests.lostData]).toEqual([[0], {}]);
  });

  it('pauses its boot while its disk does not respond', () => {
    const terminal = openShell('trio-ceph');
    terminal.run('PMX1', 'qm reset 100');
    terminal.advance(10 * SECOND_MS);
    power(terminal, 'off', 'PMX3');
    terminal.advance(51 * SECOND_MS);
    expect(terminal.world.guests.running.PMX1?.['100']?.phase).toBe('booting');
    terminal.advance(10 * SECOND_MS);
    expect(terminal.world.guests.running.PMX1?.['100']?.phase).toBe('up');
  });

  it('keeps hanging on a node that is cut off from Ceph, while VMs on other nodes resume', () => {
    const terminal = openShell('trio-ceph');
    terminal.run('PMX2', 'qm create 102 --name web2 --scsi0 vm_nvme:32 --ostype l26');
    terminal.run('PMX2', 'qm start 102');
    terminal.advance(MINUTE_MS);
    terminal.fault({ kind: 'unplug', host: 'PMX1', nic: 'eno3' });
    terminal.advance(MINUTE_MS);
    expect([gaps(terminal.world, '100'), gaps(terminal.world, '102')]).toEqual([[60], [26]]);
  });
});

describe('storage replication', () => {
  it('is refused for a disk on shared storage', () => {
    const terminal = openShell('trio-ceph');
    const { text, exitCode } = terminal.run('PMX1', 'pvesr create-local-job 100-0 PMX2');
    expect(exitCode).not.toBe(0);
    expect(text).toContain('No replicatable volumes found');
  });
});
