/** Two Proxmox VE hosts and a witness that are up, with files and shells but without a cluster. */

import { programs } from '#shell/programs/index.ts';
import { emptyShellState, shellSubsystem } from '#shell/session/subsystem.ts';
import type { ShellWorld } from '#shell/types.ts';
import { emptyGuestsState } from '#simulator/guests/subsystem.ts';
import { emptyHaState } from '#simulator/ha/live/subsystem.ts';
import type { Host } from '#simulator/hardware/types.ts';
import { emptyKernelWorld } from '#simulator/kernel/engine.ts';
import { cloneWorld, Simulation } from '#simulator/kernel/simulation.ts';
import { newSystemDisk } from '#simulator/os/disks/system-disk.ts';
import { freshTree } from '#simulator/os/files/fresh-tree.ts';
import { pveReleases, trixie } from '#simulator/os/pve-releases.ts';
import type { OsHost } from '#simulator/os/types.ts';
import { emptyPmxcfsState } from '#simulator/pmxcfs/subsystem.ts';
import { emptyQuorumState } from '#simulator/quorum/state.ts';
import { emptyZfsHost } from '#simulator/zfs/subsystem.ts';
import { openShell } from '../support/shell.ts';

/** 22 November 2026, 08:00 UTC. */
const START_EPOCH_MS = Date.UTC(2026, 10, 22, 8);

function host(name: string, role: Host['role'], number: number): Host {
  const nic = (nicName: string, network: string, address: string) => ({
    name: nicName,
    network,
    address,
    prefixLength: 24,
    mac: `bc:24:11:00:00:${number}`,
    cable: 'plugged' as const,
  });
  const nics = [nic('ens18', 'lan', `192.0.2.${number}`), nic('ens19', 'corosync', `10.10.10.${number}`)];
  const disks = [{ device: 'nvme0n1', byId: 'nvme-A', sizeBytes: 1e12, sectorBytes: 4096 }];
  const systemDisk = newSystemDisk({ name, role, disks }, '9.2');
  return { name, role, power: 'on', poweredOnAtMs: 0, nics, disks, systemDisk, memoryBytes: 2 ** 34 };
}

function system(machine: Host): OsHost {
  return {
    hostname: machine.name,
    ...(machine.role === 'pve' ? { pveVersion: pveReleases['9.2'].pveVersion } : {}),
    boot: 'up',
    upSinceMs: -3_600_000,
    bootCount: 1,
    nextPid: 1200,
    units: {},
    files: freshTree(machine, { hostname: machine.name, timezone: 'Europe/Berlin' }, trixie),
    packages: {
      'man-db': '2.13.1-1',
      systemd: '257.9-1~deb13u1',
      ...(machine.role === 'pve' ? { 'zfsutils-linux': '2.3.4-pve1' } : {}),
    },
    rootPassword: 'geheim',
    timezone: 'Europe/Berlin',
  };
}

function smallWorld(): ShellWorld {
  const hosts = [host('PMX1', 'pve', 11), host('PMX2', 'pve', 12), host('zeuge', 'witness', 20)];
  return {
    ...emptyKernelWorld(1, START_EPOCH_MS),
    hardware: {
      hosts: Object.fromEntries(hosts.map((machine) => [machine.name, machine])),
      networks: {
        lan: { name: 'lan', label: 'LAN', switch: 'lan' },
        corosync: { name: 'corosync', label: 'Corosync 1', switch: 'corosync' },
      },
      switches: { lan: { name: 'lan', power: 'on' }, corosync: { name: 'corosync', power: 'on' } },
      feeds: {},
      pathCuts: [],
      latencyMs: {},
    },
    os: Object.fromEntries(hosts.map((machine) => [machine.name, system(machine)])),
    quorum: emptyQuorumState(),
    pmxcfs: emptyPmxcfsState(),
    tasks: {},
    guests: emptyGuestsState(),
    replication: {},
    migrations: {},
    ha: emptyHaState(),
    ceph: {},
    zfs: { PMX1: emptyZfsHost('2.3', 'a8c00b01'), PMX2: emptyZfsHost('2.3', 'a8c00b02') },
    ...emptyShellState(),
  };
}

/** A shell on the small World, logged in on PMX1 in a terminal of the usual size. */
export function smallWorldShell() {
  const simulation = new Simulation<ShellWorld>({
    start: smallWorld,
    subsystems: [() => shellSubsystem(programs)],
    clone: (world) => cloneWorld(world, ['events', 'output']),
  });
  simulation.apply({ kind: 'shell.open', session: 'PMX1', host: 'PMX1' });
  return openShell(simulation);
}
