/** Finds the servers that run inside the cluster, on a node or in a guest, and so fail with it. */
import { type Guest, hasOneServer, type Storage } from '../inventory.ts';
import { isAddress } from '../parse/context.ts';
import type { Paste } from '../parse/paste.ts';
import { nodeFinder } from './network.ts';
import type { Nodes } from './nodes.ts';
import { isSameAddress, parseSubnet } from './subnets.ts';
import { addressOf } from './uplinks.ts';

type HostFinder = (server: string | undefined) => { readonly node?: string; readonly guest?: number };

/** Whether two host names can mean the same machine: they are equal, or one lacks the other's domain. */
function isSameName(one: string, other: string): boolean {
  const [first, second] = [`${one.toLowerCase()}.`, `${other.toLowerCase()}.`];
  return first.startsWith(second) || second.startsWith(first);
}

/** A running guest matches by a static address. Its name counts only where addresses cannot be compared. */
export function hostFinder(paste: Paste, nodes: Nodes, guests: readonly Guest[]): HostFinder {
  const nodeAt = nodeFinder(paste, nodes);
  const running = guests
    .filter(({ isStopped }) => !isStopped)
    .map((guest) => ({
      guest,
      addresses: (paste.guests.get(guest.id)?.needs?.addresses ?? []).flatMap(
        (text) => parseSubnet(text) ?? [],
      ),
    }));
  return (server) => {
    if (server === undefined) return {};
    const node = nodeAt(server);
    if (node !== undefined) return { node };
    const wanted = addressOf(paste, server);
    const match =
      running.find(({ addresses }) => wanted && addresses.some((own) => isSameAddress(own, wanted))) ??
      running.find(
        ({ guest, addresses }) =>
          !isAddress(server) &&
          !addresses.some(({ bits }) => bits === wanted?.bits) &&
          isSameName(guest.name, server),
      );
    return { node: match?.guest.node, guest: match?.guest.id };
  };
}

/** Adds the server's host, and replaces its name with its address, so that two spellings count as one server. */
export function withHost(paste: Paste, hostOf: HostFinder, storage: Storage): Storage {
  if (!hasOneServer(storage)) return storage;
  const { node, guest } = hostOf(storage.server);
  const name = storage.server?.toLowerCase();
  return {
    ...storage,
    server: paste.hostAddresses?.get(name ?? '') ?? name,
    serverNode: node,
    serverGuest: guest,
  };
}

/** Reports a running guest that is named like a QDevice and shows no address, as is usual for a VM. */
export function reportPossibleQdevice(paste: Paste, guests: readonly Guest[]): void {
  const guest = guests.find(
    ({ id, name, isStopped }) =>
      !isStopped &&
      /q-?device|qnetd/i.test(name) &&
      !paste.guests.get(id)?.needs?.addresses.some((text) => parseSubnet(text)),
  );
  if (guest) paste.flaws.push({ kind: 'qdeviceName', line: 0, text: `${guest.name} (${guest.id})` });
}
