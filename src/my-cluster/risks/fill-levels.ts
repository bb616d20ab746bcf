/** Finds the pools, storages, root disks and RAM that are nearly full. */
import type { Inventory, Storage } from '../inventory.ts';
import { CRITICAL_PERCENT, FULL_MEMORY_SHARE, FULL_PERCENT } from '../limits.ts';
import type { Severity } from './codes.ts';
import type { Finding } from './finding.ts';

/** The severities from `FULL_PERCENT` and from `CRITICAL_PERCENT`. */
type Rating = readonly [Severity, Severity];

const STOPS_WORK: Rating = ['warning', 'critical'];
const MINOR: Rating = ['note', 'warning'];
/** LVM allocates whole disks in advance, so running guests do not notice when it is full. */
const PREALLOCATED: Rating = ['warning', 'warning'];

function rate(place: Omit<Finding, 'code'>, [full, critical]: Rating = STOPS_WORK): Finding[] {
  const { usedPercent = 0 } = place;
  return usedPercent < FULL_PERCENT
    ? []
    : [{ code: 'fullPool', severity: usedPercent < CRITICAL_PERCENT ? full : critical, ...place }];
}

/** The storages to which guests or their backups write. */
export function writtenStorages({ guests, storages }: Inventory): Storage[] {
  const ids = new Set(guests.flatMap((guest) => [...guest.storages, ...(guest.backups ?? [])]));
  return storages.filter(({ id }) => ids.has(id));
}

function storageFindings(inventory: Inventory): Finding[] {
  const written = writtenStorages(inventory);
  const knowsUsers =
    inventory.guests.length > 0 &&
    inventory.guests.every(({ isConfigRead, backups }) => isConfigRead && backups);
  return inventory.storages.flatMap((storage) => {
    const { id: name, kind, type, usage = [] } = storage;
    // Other kinds share their space with the operating system or with further storages.
    const isUnused = kind === 'external' && knowsUsers && !written.includes(storage);
    const rating = type === 'lvm' ? PREALLOCATED : STOPS_WORK;
    const isShared = kind === 'ceph' || kind === 'external';
    return usage.flatMap(({ node, usedPercent }) =>
      rate({ name, node: isShared ? undefined : node, usedPercent }, isUnused ? MINOR : rating),
    );
  });
}

export function fillLevelFindings(inventory: Inventory): Finding[] {
  const { pools, nodes, guests, ceph } = inventory;
  const disks = [
    ...pools.flatMap(({ name, node, usedPercent }) => rate({ name, node, usedPercent })),
    ...storageFindings(inventory),
    ...nodes.flatMap(({ name: node, rootUsedPercent }) =>
      rate({ name: 'rootfs', node, usedPercent: rootUsedPercent }),
    ),
    ...guests.flatMap(({ id, rootUsedPercent }) => rate({ guest: id, usedPercent: rootUsedPercent }, MINOR)),
    ...(ceph?.rawGib
      ? rate({
          name: 'Ceph',
          usedPercent: Math.min(100, Math.floor((100 * (ceph.usedGib ?? 0)) / ceph.rawGib)),
        })
      : []),
  ];
  return [
    // A storage often has the name of its pool. Of two findings about one name, a risk keeps the later.
    ...disks.sort((one, other) => (one.usedPercent ?? 0) - (other.usedPercent ?? 0)),
    ...nodes
      .filter(
        ({ memoryMib, usedMemoryMib = 0 }) => memoryMib && usedMemoryMib >= FULL_MEMORY_SHARE * memoryMib,
      )
      .map(({ name }): Finding => ({ code: 'fullMemory', node: name })),
  ];
}
