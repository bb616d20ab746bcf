/** Test helpers for a two-node cluster whose guests have their disks on ZFS. */
import { startSimulation } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { openShell } from '../support/shell.ts';

const MINUTE_MS = 60_000;

export function wait(simulation: Simulation<ShellWorld>, minutes: number): void {
  simulation.apply({ kind: 'advance', ms: minutes * MINUTE_MS });
}

export function power(simulation: Simulation<ShellWorld>, host: string, state: 'on' | 'off'): void {
  simulation.apply({ kind: 'hardware.fault', fault: { kind: `power-${state}`, host } });
}

/** Pools on both nodes, and a VM that runs on PMX1 with a disk of 32 GiB. */
export function startPair(): Simulation<ShellWorld> {
  const simulation = startSimulation('pair-qdevice');
  for (const host of ['PMX1', 'PMX2']) {
    openShell(simulation).type(
      host,
      'zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B',
      3000,
    );
  }
  openShell(simulation).type(
    'PMX1',
    "printf 'zfspool: vmdata\\n\\tpool tank\\n\\tsparse 1\\n\\n' >> /etc/pve/storage.cfg",
    3000,
  );
  openShell(simulation).type('PMX1', 'zfs create -s -V 32G tank/vm-100-disk-0', 3000);
  openShell(simulation).type(
    'PMX1',
    "printf 'scsi0: vmdata:vm-100-disk-0,size=32G\\n' > /etc/pve/qemu-server/100.conf",
    3000,
  );
  openShell(simulation).type('PMX1', 'qm start 100', 3000);
  wait(simulation, 1);
  return simulation;
}
