/** Configuration files of guests: `nodes/NODE/qemu-server/VMID.conf`. */
import { memoize } from '../kernel/memoize.ts';
import { contentSha1 } from '../os/checksums.ts';
import { runningPmxcfs } from '../pmxcfs/cluster-status.ts';
import { entryAt } from '../pmxcfs/database.ts';
import { type GuestFile, guestsOf } from '../pmxcfs/guests.ts';
import { VM_OPTIONS } from '../settings/guest-options.ts';
import { readProperties } from '../settings/property-string.ts';
import { type GuestConfig, type GuestConfigFile, parseGuestConfigFile } from './config-text.ts';
import type { GuestsWorld, Vmid } from './types.ts';

export type { GuestConfig } from './config-text.ts';

const DIRECTORIES = { qemu: 'qemu-server', lxc: 'lxc', openvz: 'openvz' } as const;
const MIB = 2 ** 20;

/** The path of a guest's configuration file, relative to `/etc/pve`. */
export function guestPath(node: string, type: GuestFile['type'], vmid: Vmid): string {
  return `nodes/${node}/${DIRECTORIES[type]}/${vmid}.conf`;
}

const parseVm = memoize((text) => parseGuestConfigFile('qemu', text), 4096);
const parseContainer = memoize((text) => parseGuestConfigFile('lxc', text), 4096);
export const GUEST_PARSERS = { qemu: parseVm, lxc: parseContainer, openvz: parseContainer } as const;

/** All guests in this host's `/etc/pve`, ordered by VMID. Empty while it is not mounted. */
export function clusterGuests(world: GuestsWorld, host: string): readonly GuestFile[] {
  const running = runningPmxcfs(world, host);
  return running === undefined ? [] : guestsOf(running.pmxcfs.database);
}

/** Looks up a guest's node and type in this host's `/etc/pve`. */
export function findGuest(world: GuestsWorld, host: string, vmid: Vmid): GuestFile | undefined {
  return clusterGuests(world, host).find((guest) => guest.vmid === vmid);
}

/** Like `findGuest`, but tries every host. The result's `host` is the first one that lists the guest. */
export function locateGuest(
  world: GuestsWorld,
  vmid: Vmid,
): (GuestFile & { readonly host: string }) | undefined {
  for (const host of Object.keys(world.pmxcfs.hosts)) {
    const guest = findGuest(world, host, vmid);
    if (guest) return { ...guest, host };
  }
  return undefined;
}

function fileOf(
  world: GuestsWorld,
  host: string,
  type: GuestFile['type'],
  vmid: Vmid,
  node: string,
): string | undefined {
  const entry = entryAt(runningPmxcfs(world, host)?.pmxcfs.database, guestPath(node, type, vmid));
  return entry?.kind === 'file' ? entry.content : undefined;
}

/** A guest's parsed configuration file, as read on `host`; undefined if the guest is not on `node`. */
export function guestConfigFile(
  world: GuestsWorld,
  host: string,
  type: GuestFile['type'],
  vmid: Vmid,
  node = host,
): GuestConfigFile | undefined {
  const content = fileOf(world, host, type, vmid, node);
  return content === undefined ? undefined : GUEST_PARSERS[type](content).file;
}

/** What Proxmox VE prints about the invalid lines in a local guest's file. */
export function guestWarnings(
  world: GuestsWorld,
  host: string,
  type: GuestFile['type'],
  vmid: Vmid,
): string[] {
  const { warnings } = GUEST_PARSERS[type](fileOf(world, host, type, vmid, host) ?? '');
  return warnings.map((warning) => `vm ${vmid} - ${warning}`);
}

/** The SHA-1 of a local guest's configuration file, which Proxmox VE uses to detect concurrent changes. */
export function guestDigest(world: GuestsWorld, host: string, type: GuestFile['type'], vmid: Vmid): string {
  return contentSha1(fileOf(world, host, type, vmid, host) ?? '');
}

/** A guest's settings, as read on `host`; undefined if the guest is not on `node`. */
export function guestConfig(
  world: GuestsWorld,
  host: string,
  type: GuestFile['type'],
  vmid: Vmid,
  node = host,
): GuestConfig | undefined {
  return guestConfigFile(world, host, type, vmid, node)?.config;
}

export function guestMemoryBytes({ memory }: GuestConfig): number {
  const mib = Number(memory) || Number(readProperties(memory).current) || Number(VM_OPTIONS.memory.default);
  return mib * MIB;
}

/** The guest's total number of CPU cores, across all sockets. */
export function guestCores(config: GuestConfig): number {
  return Number(config.cores ?? 1) * Number(config.sockets ?? 1);
}
