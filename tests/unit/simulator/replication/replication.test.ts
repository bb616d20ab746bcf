import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { localJobs } from '#simulator/replication/due.ts';
import { runOf } from '#simulator/replication/run-state.ts';
import { openShell } from '../../support/shell.ts';
import { power, startPair, wait } from '../guests-on-zfs.ts';

/** Creates a running VM on PMX1 with a replication job to PMX2. */
function replicated(schedule: string): Simulation<ShellWorld> {
  const simulation = startPair();
  openShell(simulation).type('PMX1', `pvesr create-local-job 100-0 PMX2 --schedule '${schedule}'`, 3000);
  return simulation;
}

function stateOn(simulation: Simulation<ShellWorld>, host: string) {
  return localJobs(simulation.world, host)[0]?.state;
}

describe('a replication job', () => {
  it('keeps one identical snapshot on each side', () => {
    const simulation = replicated('*/5');
    wait(simulation, 12);
    const list = 'zfs list -Ht snapshot -o name,guid tank/vm-100-disk-0';
    const here = openShell(simulation).type('PMX1', list, 3000).text;
    expect(here.match(/__replicate_100-0_\d+__/g)).toHaveLength(1);
    expect(openShell(simulation).type('PMX2', list, 3000).text).toBe(here);
  });

  it('does not run while pvescheduler is stopped', () => {
    const simulation = replicated('*/5');
    wait(simulation, 7);
    const before = stateOn(simulation, 'PMX1')?.last_sync;
    expect(before).toBeGreaterThan(0);
    simulation.apply({
      kind: 'hardware.fault',
      fault: { kind: 'kill-unit', host: 'PMX1', unit: 'pvescheduler' },
    });
    wait(simulation, 20);
    expect(stateOn(simulation, 'PMX1')?.last_sync).toBe(before);
    openShell(simulation).type('PMX1', 'systemctl start pvescheduler', 3000);
    wait(simulation, 6);
    expect(stateOn(simulation, 'PMX1')?.last_sync).toBeGreaterThan(before ?? 0);
  });

  it('limits the loss in a node failure to the writes since its last run, for any schedule', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(1, 2, 5, 15), fc.integer({ min: 0, max: 900 }), (interval, seconds) => {
        const simulation = replicated(`*/${interval}`);
        wait(simulation, 2 * interval + 2);
        simulation.apply({ kind: 'advance', ms: seconds * 1000 });
        const syncedS = stateOn(simulation, 'PMX1')?.last_sync ?? 0;
        power(simulation, 'PMX1', 'off');
        const cutAtMs = simulation.nowMs;
        wait(simulation, 1);
        const move = 'mv /etc/pve/nodes/PMX1/qemu-server/100.conf /etc/pve/nodes/PMX2/qemu-server/';
        openShell(simulation).type('PMX2', move, 3000);
        openShell(simulation).type('PMX2', 'qm start 100', 3000);
        wait(simulation, 1);
        const lost = simulation.world.guests.lostData['100']?.[0];
        const syncedMs = syncedS * 1000 - simulation.world.kernel.startEpochMs;
        expect(lost?.untilMs).toBe(cutAtMs);
        // The snapshot is taken when the target has answered.
        expect((lost?.fromMs ?? 0) - syncedMs).toBeGreaterThanOrEqual(0);
        expect((lost?.fromMs ?? 0) - syncedMs).toBeLessThanOrEqual(1000);
      }),
      { numRuns: 8 },
    );
  });

  it('reverses direction after a failover, and overwrites the unreplicated data on the old node', () => {
    const simulation = replicated('*/2');
    openShell(simulation).type('PMX1', 'ha-manager add vm:100', 3000);
    wait(simulation, 6);
    power(simulation, 'PMX1', 'off');
    wait(simulation, 5);
    power(simulation, 'PMX1', 'on');
    wait(simulation, 12);
    expect(openShell(simulation).type('PMX2', 'pvesr list', 3000).text).toContain('local/PMX1');
    expect(stateOn(simulation, 'PMX2')?.fail_count).toBe(0);
    const readHeartbeats = 'dd if=/dev/zvol/tank/vm-100-disk-0 bs=1M count=1 2>/dev/null | head -1';
    expect(openShell(simulation).type('PMX1', readHeartbeats, 3000).text).toMatch(/^\d+$/m);
    expect(
      runOf(simulation.world, 'PMX2', '100-0')?.lines.some(({ text }) => text.startsWith('incremental')),
    ).toBe(true);
  });

  it('has no last sync after a failover to a node that ran the guest earlier', () => {
    const simulation = replicated('*/2');
    openShell(simulation).type('PMX1', 'ha-manager add vm:100', 3000);
    wait(simulation, 3);
    power(simulation, 'PMX1', 'off');
    wait(simulation, 5);
    power(simulation, 'PMX1', 'on');
    wait(simulation, 8);
    power(simulation, 'PMX2', 'off');
    wait(simulation, 5);
    expect(openShell(simulation).type('PMX1', 'pvesr status', 3000).text).toMatch(/local\/PMX2 +- /);
  });

  it('is tried again 5, 10, 15 and 30 minutes after a failure', () => {
    const simulation = replicated('*/1');
    wait(simulation, 2);
    openShell(simulation).type('PMX2', 'zpool destroy tank', 3000);
    wait(simulation, 2);
    const tries: number[] = [];
    for (let minute = 0; minute < 100; minute++) {
      const last = stateOn(simulation, 'PMX1')?.last_try ?? 0;
      if (tries.at(-1) !== last) tries.push(last);
      wait(simulation, 1);
    }
    const gaps = tries.slice(1).map((at, index) => (at - (tries[index] ?? 0)) / 60);
    expect(gaps.slice(0, 5)).toEqual([5, 10, 15, 30, 30]);
  });

  it('waits until its target is online again', () => {
    const simulation = replicated('*/1');
    wait(simulation, 2);
    power(simulation, 'PMX2', 'off');
    wait(simulation, 12);
    const before = stateOn(simulation, 'PMX1');
    expect(before?.fail_count).toBe(1);
    expect(openShell(simulation).type('PMX1', 'pvesr status', 3000).text).toMatch(/local\/PMX2 +\S+ +- /);
    power(simulation, 'PMX2', 'on');
    wait(simulation, 8);
    expect(stateOn(simulation, 'PMX1')).toMatchObject({ fail_count: 0 });
  });

  it('does not run without quorum, and says so', () => {
    const simulation = replicated('*/1');
    wait(simulation, 2);
    power(simulation, 'PMX2', 'off');
    power(simulation, 'zeuge', 'off');
    wait(simulation, 3);
    const last = stateOn(simulation, 'PMX1')?.last_try;
    wait(simulation, 5);
    expect(stateOn(simulation, 'PMX1')?.last_try).toBe(last);
    expect(openShell(simulation).type('PMX1', 'pvesr status', 3000).text).toBe(
      "cfs-lock 'file-replication_cfg' error: no quorum!\n",
    );
  });

  it('removes its replicas and snapshots when it is deleted', () => {
    const simulation = replicated('*/1');
    wait(simulation, 2);
    openShell(simulation).type('PMX1', 'pvesr delete 100-0', 3000);
    wait(simulation, 2);
    expect(openShell(simulation).type('PMX2', 'zfs list -H -o name', 3000).text).toBe('tank\n');
    expect(openShell(simulation).type('PMX1', 'zfs list -Ht snapshot', 3000).text).toBe('');
    expect(openShell(simulation).type('PMX1', 'cat /etc/pve/replication.cfg', 3000).text).toBe('');
  });
});
