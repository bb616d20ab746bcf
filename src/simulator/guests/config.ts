/** Configuration files of guests: `nodes/NODE/qemu-server/VMID.conf`. */
import { remembering } from '../kernel/remembering.ts';
import { contentSha1 } from '../os/hashes/sha1.ts';
import { runningPmxcfs } from '../pmxcfs/cluster-link.ts';
import { entryAt } from '../pmxcfs/database.ts';
import { type GuestFile, guestsOf } from '../pmxcfs/guests.ts';
import { type GuestConfig, type GuestText, readGuestText } from './config-text.ts';
import type { GuestsWorld, Vmid } from './types.ts';

export type { GuestConfig } from './config-text.ts';

const DIRECTORIES = { qemu: 'qemu-server', lxc: 'lxc', openvz: 'openvz' } as const;
const MIB = 2 ** 20;
/** Memory of a guest whose file names none, in MiB (qm.conf(5)). */
const DEFAULT_MEMORY_MIB = 512;

/** Where a guest's file lies below `/etc/pve`. */
export function guestPath(node: string, type: GuestFile['type'], vmid: Vmid): string {
  return `nodes/${node}/${DIRECTORIES[type]}/${vmid}.conf`;
}

const knownText = remembering(readGuestText, 4096);

/** All guests as this host's `/etc/pve` knows them, by VMID. Empty while it is not mounted. */
export function clusterGuests(world: GuestsWorld, host: string): readonly GuestFile[] {
  const running = runningPmxcfs(world, host);
  return running === undefined ? [] : guestsOf(running.pmxcfs.database);
}

/** Where a guest belongs, as this host's `/etc/pve` knows it. */
export function findGuest(world: GuestsWorld, host: string, vmid: Vmid): GuestFile | undefined {
  return clusterGuests(world, host).find((guest) => guest.vmid === vmid);
}

/** The same from the first host that knows it, whose name is `host`. */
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

/** The file of a guest of this host (or of another node, as this host knows it); undefined when it does not lie there. */
export function guestText(
  world: GuestsWorld,
  host: string,
  type: GuestFile['type'],
  vmid: Vmid,
  node = host,
): GuestText | undefined {
  const content = fileOf(world, host, type, vmid, node);
  return content === undefined ? undefined : knownText(content);
}

/** By what Proxmox VE sees whether the file of a guest of this host was changed meanwhile: its SHA-1. */
export function guestDigest(world: GuestsWorld, host: string, type: GuestFile['type'], vmid: Vmid): string {
  return contentSha1(fileOf(world, host, type, vmid, host) ?? '');
}

/** The settings of a guest of this host, or of another node; undefined when its file does not lie there. */
export function guestConfig(
  world: GuestsWorld,
  host: string,
  type: GuestFile['type'],
  vmid: Vmid,
  node = host,
): GuestConfig | undefined {
  return guestText(world, host, type, vmid, node)?.config;
}

/** Memory of a guest, in bytes. */
export function guestMemoryBytes(config: GuestConfig): number {
  const mib = Number(config.memory ?? DEFAULT_MEMORY_MIB);
  return (Number.isFinite(mib) ? mib : DEFAULT_MEMORY_MIB) * MIB;
}

/** Cores of a guest. */
export function guestCores(config: GuestConfig): number {
  return Number(config.cores ?? 1) * Number(config.sockets ?? 1);
}
