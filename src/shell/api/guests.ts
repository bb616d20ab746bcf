import type { World } from '#simulator/cluster.ts';
import {
  clusterGuests,
  type GuestConfig,
  guestConfig,
  guestCores,
  guestMemoryBytes,
} from '#simulator/guests/config.ts';
import { systemVolume } from '#simulator/guests/disks.ts';
import { guestUsage } from '#simulator/guests/usage.ts';
import { datacenterConfig } from '#simulator/pmxcfs/datacenter.ts';
import type { GuestFile } from '#simulator/pmxcfs/guests.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import { isOn } from '#simulator/settings/values.ts';

/** A guest as listed by `/nodes/NODE/qemu` and `/nodes/NODE/lxc`. Sizes are in bytes, times in seconds. */
export type GuestRow = {
  readonly vmid: number;
  readonly name: string;
  readonly status: 'running' | 'stopped';
  /** CPU usage as a fraction of the guest's cores. */
  readonly cpu: number;
  readonly cpus: number;
  readonly mem: number;
  readonly memhost?: number;
  readonly maxmem: number;
  /** Size of the boot disk. */
  readonly maxdisk: number;
  readonly uptime: number;
  /** PID of the guest's process. */
  readonly pid?: number;
  readonly lock?: string;
  readonly template?: number;
  readonly tags?: string;
};

function nameOf({ vmid, type }: GuestFile, { name, hostname }: GuestConfig): string {
  return type === 'qemu' ? (name ?? `VM ${vmid}`) : (hostname ?? `CT${vmid}`);
}

/** A guest's status according to its own node, with its configuration as read on `host`. */
export function guestRow(world: World, guest: GuestFile, host = guest.node): GuestRow {
  const { vmid, node, type } = guest;
  const config = guestConfig(world, host, type, vmid, node) ?? {};
  const running = world.guests.running[node]?.[vmid];
  const usage = running && guestUsage(world, running, config);
  return {
    vmid: Number(vmid),
    name: nameOf(guest, config),
    status: running === undefined ? 'stopped' : 'running',
    cpu: usage?.cpu ?? 0,
    cpus: guestCores(config),
    mem: usage?.memoryBytes ?? 0,
    memhost: type === 'qemu' ? usage?.hostBytes : undefined,
    maxmem: guestMemoryBytes(config),
    maxdisk: systemVolume(world, node, config)?.sizeBytes ?? 0,
    uptime: usage?.uptimeS ?? 0,
    pid: running?.pid,
    lock: config.lock,
    template: isOn(config.template) ? 1 : undefined,
    tags: config.tags,
  };
}

/** A node's guests of one type, ordered by VMID. */
export function guestsOfNode(world: World, node: string, type: GuestFile['type']): GuestRow[] {
  return clusterGuests(world, node)
    .filter((guest) => guest.node === node && guest.type === type)
    .map((guest) => guestRow(world, guest));
}

/** The lowest unused VMID from the configured lower bound. */
export function nextFreeVmid(world: World, host: string): number {
  const taken = new Set(clusterGuests(world, host).map(({ vmid }) => Number(vmid)));
  let vmid = Number(readProperties(datacenterConfig(world, host)['next-id'] ?? '').lower) || 100;
  while (taken.has(vmid)) vmid += 1;
  return vmid;
}
