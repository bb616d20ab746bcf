/** Test helpers for a two-node cluster whose guests have their disks on ZFS. */
import { startSimulation } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';

const MINUTE_MS = 60_000;

/** Returns the id of a session on the host, opening a new one after each boot. */
function loginOn(simulation: Simulation<ShellWorld>, host: string): string {
  const session = `${host} ${simulation.world.os[host]?.bootCount}`;
  if (simulation.world.shell.sessions[session] === undefined) {
    simulation.apply({ kind: 'shell.open', session, host });
  }
  return session;
}

/** Types a line without advancing the time. */
export function startCommand(simulation: Simulation<ShellWorld>, host: string, text: string): void {
  simulation.apply({ kind: 'shell.line', session: loginOn(simulation, host), text });
}

/** Types a line and returns the output of the next three seconds. */
export function type(simulation: Simulation<ShellWorld>, host: string, text: string): string {
  const session = loginOn(simulation, host);
  const before = simulation.world.output.length;
  simulation.apply({ kind: 'shell.line', session, text });
  simulation.apply({ kind: 'advance', ms: 3000 });
  return simulation.world.output
    .slice(before)
    .filter(({ stream }) => stream === 'stdout' || stream === 'stderr')
    .map((chunk) => chunk.text)
    .join('');
}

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
    type(simulation, host, 'zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B');
  }
  type(
    simulation,
    'PMX1',
    "printf 'zfspool: vmdata\\n\\tpool tank\\n\\tsparse 1\\n\\n' >> /etc/pve/storage.cfg",
  );
  type(simulation, 'PMX1', 'zfs create -s -V 32G tank/vm-100-disk-0');
  type(
    simulation,
    'PMX1',
    "printf 'scsi0: vmdata:vm-100-disk-0,size=32G\\n' > /etc/pve/qemu-server/100.conf",
  );
  type(simulation, 'PMX1', 'qm start 100');
  wait(simulation, 1);
  return simulation;
}
