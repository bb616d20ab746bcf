/**
 * Builds the simulated copy of a pasted cluster on which goals are judged. It reproduces the configuration and
 * missing votes but is otherwise healthy, so that an unfinished or damaged cluster can be copied too.
 * `observable-checks.ts` accounts for the difference.
 */
import type { Start } from '#course/start/start.ts';
import { defaultAssumptions } from '../assumptions.ts';
import type { Guest, Inventory, Storage } from '../inventory.ts';
import { simulatedCopyStart } from '../simulated-copy/start.ts';

/**
 * Whether a node is offline or quorum is lost. The copy then gets no guests, because HA and replication would change
 * their state.
 */
export function isDegraded({ nodes, lacksQuorum }: Inventory): boolean {
  return lacksQuorum === true || nodes.some(({ isOffline }) => isOffline);
}

/** The storage of the guest's system disk, if that is ZFS. Any other guest is copied without a disk. */
export function systemStorage({ storages, pools }: Inventory, guest: Guest): Storage | undefined {
  const storage = storages.find(({ id, kind }) => id === guest.storages[0] && kind === 'zfs');
  const hasPool = (node: string) => pools.some((pool) => pool.node === node && pool.name === storage?.pool);
  return [guest, ...guest.replicas].every(({ node }) => hasPool(node)) ? storage : undefined;
}

const SMALL_GUEST = { memoryMib: 512, diskGib: 4 } as const;

function healthyGuest(inventory: Inventory, guest: Guest): Guest {
  const { id, type, name, node, isHa } = guest;
  const storage = systemStorage(inventory, guest);
  const replicas = storage ? guest.replicas.map(({ node, schedule }) => ({ node, schedule })) : [];
  return { id, type, name, node, isHa, ...SMALL_GUEST, storages: storage ? [storage.id] : [], replicas };
}

/**
 * Returns the Start that builds the simulated copy. It includes only the guests in `guestIds`, which are those that
 * the checks refer to.
 */
export function labCopyStart(inventory: Inventory, guestIds: readonly string[]): Start {
  const { name, links, hasQdevice, qdeviceAddress, isLms, isQdeviceSilent, twoNode, autoTieBreaker } =
    inventory;
  const guests = isDegraded(inventory)
    ? []
    : inventory.guests.filter(({ id }) => guestIds.includes(String(id)));
  const healthy: Inventory = {
    name,
    links,
    hasQdevice,
    qdeviceAddress,
    isLms,
    isQdeviceSilent,
    twoNode,
    autoTieBreaker,
    nodes: inventory.nodes.map(({ name, id, votes, addresses, isOffline }) => ({
      name,
      id,
      votes,
      addresses,
      isOffline,
    })),
    pools: inventory.pools.map(({ name, node, vdevs }) => ({
      name,
      node,
      vdevs: vdevs.map((vdev) => ({ ...vdev, disks: vdev.disks.map(({ name }) => ({ name })) })),
    })),
    storages: inventory.storages.flatMap(({ id, kind, type, pool }) =>
      kind === 'zfs' ? [{ id, kind, type, pool }] : [],
    ),
    guests: guests.map((guest) => healthyGuest(inventory, guest)),
  };
  return simulatedCopyStart({ inventory: healthy, assumptions: defaultAssumptions(healthy) });
}
