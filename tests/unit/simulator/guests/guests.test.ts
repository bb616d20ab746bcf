import { describe, expect, it } from 'vitest';
import { startSimulation } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import { downtimes, lostRecords } from '#simulator/guests/heartbeat.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { precopy, usedMemoryBytes } from '#simulator/migration/memory.ts';
import { openShell } from '../../support/shell.ts';

const GIB = 2 ** 30;
const BOOT_MS = 40_000;

function wait(simulation: Simulation<ShellWorld>, ms: number): void {
  simulation.apply({ kind: 'advance', ms });
}

/** A pair with a VM that has booted on PMX1. */
function withGuest(): Simulation<ShellWorld> {
  const simulation = startSimulation('pair-qdevice');
  openShell(simulation).type('PMX1', 'qm create 100 --name web1 --memory 4096');
  openShell(simulation).type('PMX1', 'qm start 100');
  wait(simulation, BOOT_MS + 10_000);
  return simulation;
}

describe('downtime as seen by a client', () => {
  it('is the gap between two spans, and none where they adjoin', () => {
    const spans = [
      { host: 'a', sinceMs: 0, untilAtMs: 5000 },
      { host: 'b', sinceMs: 5000, untilAtMs: 9000 },
      { host: 'a', sinceMs: 12_500 },
    ];
    expect(downtimes(spans)).toEqual([{ sinceMs: 9000, untilAtMs: 12_500 }]);
  });

  it('costs one record for each second that begins in the gap', () => {
    expect(lostRecords({ sinceMs: 9000, untilAtMs: 12_500 }, 99_000)).toBe(4);
    expect(lostRecords({ sinceMs: 9001, untilAtMs: 9999 }, 99_000)).toBe(0);
    expect(lostRecords({ sinceMs: 9500 }, 12_000)).toBe(2);
  });
});

describe('a VM', () => {
  it('answers only when its operating system has booted', () => {
    const simulation = startSimulation('pair-qdevice');
    openShell(simulation).type('PMX1', 'qm create 100 --name web1');
    openShell(simulation).type('PMX1', 'qm start 100');
    wait(simulation, BOOT_MS - 5000);
    expect(simulation.world.guests.running.PMX1?.['100']?.phase).toBe('booting');
    expect(simulation.world.guests.answering['100']).toBeUndefined();
    wait(simulation, 10_000);
    expect(simulation.world.guests.answering['100']?.[0]?.host).toBe('PMX1');
  });

  it('migrates live with its config file, and is down only for the final pause', () => {
    const simulation = withGuest();
    openShell(simulation).type('PMX1', 'qm migrate 100 PMX2 --online');
    wait(simulation, 30_000);
    const { world } = simulation;
    expect(world.guests.running.PMX1?.['100']).toBeUndefined();
    expect(world.guests.running.PMX2?.['100']?.phase).toBe('up');
    expect(world.pmxcfs.hosts.PMX1?.database.entries['nodes/PMX2/qemu-server/100.conf']).toBeDefined();
    const [pause] = downtimes(world.guests.answering['100'] ?? []);
    expect((pause?.untilAtMs ?? Number.NaN) - (pause?.sinceMs ?? 0)).toBe(
      precopy(usedMemoryBytes(4 * GIB)).pauseMs,
    );
  });

  it('keeps running on the source if the target fails during the memory copy', () => {
    const simulation = withGuest();
    openShell(simulation).type('PMX1', 'qm migrate 100 PMX2 --online');
    wait(simulation, 2000);
    simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } });
    wait(simulation, 60_000);
    expect(simulation.world.guests.running.PMX1?.['100']?.phase).toBe('up');
    expect(downtimes(simulation.world.guests.answering['100'] ?? [])).toEqual([]);
  });

  it('stops when its host loses power, and stays down without HA', () => {
    const simulation = withGuest();
    simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } });
    wait(simulation, 600_000);
    expect(Object.values(simulation.world.guests.running).flatMap(Object.keys)).toEqual([]);
    expect(downtimes(simulation.world.guests.answering['100'] ?? [])).toHaveLength(1);
  });

  it('does not start without quorum', () => {
    const simulation = startSimulation('pair');
    openShell(simulation).type('PMX1', 'qm create 100 --name web1');
    wait(simulation, 1000);
    simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } });
    wait(simulation, 30_000);
    openShell(simulation).type('PMX1', 'qm start 100');
    wait(simulation, 5000);
    const texts = simulation.world.output.map(({ text }) => text).join('');
    expect(texts).toContain('cluster not ready - no quorum?');
    expect(simulation.world.guests.running.PMX1?.['100']).toBeUndefined();
  });
});
