import { describe, expect, it } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { power, startPair, wait } from '../guests-on-zfs.ts';

const COPY =
  'zfs snapshot tank/vm-100-disk-0@a && zfs send tank/vm-100-disk-0@a | ssh PMX2 zfs recv tank/vm-100-disk-0';

describe('a VM that writes to its disk', () => {
  it('grows the volume as time passes', () => {
    const simulation = startPair();
    const list = 'zfs list -Hpo used tank/vm-100-disk-0';
    const before = Number(openShell(simulation).type('PMX1', list, 3000).text);
    wait(simulation, 10);
    const grown = Number(openShell(simulation).type('PMX1', list, 3000).text) - before;
    expect(grown).toBeGreaterThan(10_000_000);
    expect(grown).toBeLessThan(16_000_000);
  });

  it.each([
    ['after a while', 'true'],
    ['just after somebody looked', 'zfs list tank'],
    ['while it shuts down', 'qm shutdown 100'],
  ])('loses no data when it restarts on its own node after a power cut %s', (_, last) => {
    const simulation = startPair();
    openShell(simulation).type('PMX1', 'zpool sync', 3000);
    openShell(simulation).type('PMX1', last);
    power(simulation, 'PMX1', 'off');
    power(simulation, 'PMX1', 'on');
    wait(simulation, 5);
    openShell(simulation).type('PMX1', 'qm start 100', 3000);
    wait(simulation, 1);
    expect(simulation.world.guests.running.PMX1?.['100']?.phase).toBe('up');
    expect(simulation.world.guests.lostData).toEqual({});
  });

  it('hangs without losing data when its pool loses its last disk', () => {
    const simulation = startPair();
    const disks = simulation.world.hardware.hosts.PMX1?.disks.filter(({ byId = '' }) =>
      /^nvme-[AB]$/.test(byId),
    );
    wait(simulation, 10);
    for (const { device: disk } of disks ?? [])
      simulation.apply({ kind: 'hardware.fault', fault: { kind: 'pull-disk', host: 'PMX1', disk } });
    wait(simulation, 1);
    expect(simulation.world.guests.running.PMX1?.['100']?.isHanging).toBe(true);
    for (const { device: disk } of disks ?? [])
      simulation.apply({ kind: 'hardware.fault', fault: { kind: 'plug-disk', host: 'PMX1', disk } });
    openShell(simulation).type('PMX1', 'zpool clear tank', 3000);
    wait(simulation, 1);
    expect(simulation.world.guests.running.PMX1?.['100']?.isHanging).toBeUndefined();
    power(simulation, 'PMX1', 'off');
    power(simulation, 'PMX1', 'on');
    wait(simulation, 5);
    openShell(simulation).type('PMX1', 'qm start 100', 3000);
    wait(simulation, 1);
    expect(simulation.world.guests.answering['100']?.at(-1)?.untilAtMs).toBeUndefined();
    expect(simulation.world.guests.lostData).toEqual({});
  });

  it('hangs as soon as all disks have write errors', () => {
    const simulation = startPair();
    for (const disk of simulation.world.hardware.hosts.PMX1?.disks ?? [])
      simulation.apply({
        kind: 'hardware.fault',
        fault: { kind: 'disk-errors', host: 'PMX1', disk: disk.device, readPercent: 0, writePercent: 50 },
      });
    simulation.apply({ kind: 'advance', ms: 1000 });
    expect(simulation.world.guests.running.PMX1?.['100']?.isHanging).toBe(true);
  });

  it('hangs right after booting if the disks already have write errors', () => {
    const simulation = startPair();
    openShell(simulation).type('PMX1', 'qm reset 100', 3000);
    for (const { device: disk } of simulation.world.hardware.hosts.PMX1?.disks ?? [])
      simulation.apply({
        kind: 'hardware.fault',
        fault: { kind: 'disk-errors', host: 'PMX1', disk, readPercent: 0, writePercent: 50 },
      });
    wait(simulation, 1);
    expect(simulation.world.guests.running.PMX1?.['100']?.isHanging).toBe(true);
  });

  it('counts the loss from its first write after the copy, excluding the time it was stopped', () => {
    const simulation = startPair();
    openShell(simulation).type('PMX1', 'qm shutdown 100', 3000);
    openShell(simulation).type('PMX1', COPY, 3000);
    wait(simulation, 30);
    openShell(simulation).type('PMX1', 'qm start 100', 3000);
    wait(simulation, 3);
    power(simulation, 'PMX1', 'off');
    const { sinceMs, untilAtMs } = simulation.world.guests.answering['100']?.at(-1) ?? {};
    wait(simulation, 1);
    openShell(simulation).type(
      'PMX2',
      'mv /etc/pve/nodes/PMX1/qemu-server/100.conf /etc/pve/nodes/PMX2/qemu-server/',
      3000,
    );
    openShell(simulation).type('PMX2', 'qm start 100', 3000);
    wait(simulation, 1);
    expect(simulation.world.guests.lostData['100']).toMatchObject([
      { fromMs: sinceMs, untilMs: untilAtMs, isEverything: false },
    ]);
  });

  it('does not count a loss twice when it is rolled back to the same snapshot again', () => {
    const simulation = startPair();
    openShell(simulation).type('PMX1', 'qm snapshot 100 before', 3000);
    for (const minutes of [5, 2]) {
      wait(simulation, minutes);
      openShell(simulation).type('PMX1', 'qm rollback 100 before; qm start 100', 3000);
      wait(simulation, 1);
    }
    const [, between] = simulation.world.guests.answering['100'] ?? [];
    expect(simulation.world.guests.lostData['100']?.[1]).toMatchObject({
      fromMs: between?.sinceMs,
      untilMs: between?.untilAtMs,
    });
  });

  it('loses the writes since the last copy when it starts from that copy', () => {
    const simulation = startPair();
    const copiedAtMs = simulation.nowMs;
    openShell(simulation).type('PMX1', COPY, 3000);
    wait(simulation, 7);
    const cutAtMs = simulation.nowMs;
    power(simulation, 'PMX1', 'off');
    wait(simulation, 1);
    openShell(simulation).type(
      'PMX2',
      'mv /etc/pve/nodes/PMX1/qemu-server/100.conf /etc/pve/nodes/PMX2/qemu-server/',
      3000,
    );
    openShell(simulation).type('PMX2', 'qm start 100', 3000);
    wait(simulation, 1);
    const [lost] = simulation.world.guests.lostData['100'] ?? [];
    expect(lost?.untilMs).toBe(cutAtMs);
    expect(Math.abs((lost?.fromMs ?? 0) - copiedAtMs)).toBeLessThanOrEqual(1000);
  });

  it('cannot be copied to a suspended pool', () => {
    const simulation = startPair();
    for (const { device: disk } of simulation.world.hardware.hosts.PMX2?.disks ?? [])
      simulation.apply({
        kind: 'hardware.fault',
        fault: { kind: 'disk-errors', host: 'PMX2', disk, readPercent: 0, writePercent: 50 },
      });
    expect(openShell(simulation).type('PMX1', COPY, 3000).text).toContain('pool I/O is currently suspended');
  });

  it('does not start from a disk that is not on its node', () => {
    const simulation = startPair();
    openShell(simulation).type('PMX1', 'qm stop 100', 3000);
    openShell(simulation).type(
      'PMX1',
      'mv /etc/pve/nodes/PMX1/qemu-server/100.conf /etc/pve/nodes/PMX2/qemu-server/',
      3000,
    );
    openShell(simulation).type('PMX2', 'qm start 100', 3000);
    expect(simulation.world.guests.running.PMX2?.['100']).toBeUndefined();
  });
});
