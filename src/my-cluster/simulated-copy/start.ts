/**
 * Builds the simulator's `Start` (hardware, workload and setup commands) for a copy of the user's cluster. Every name
 * in the commands has been validated by the inventory's schema.
 */

import type { GuestSpec, Start } from '#course/start/start.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';
import type { Cluster } from '../assumptions.ts';
import type { Guest, Inventory, Pool, Storage, Vdev } from '../inventory.ts';
import { qdeviceName } from '../report/failures.ts';
import { hasData, runningGuests } from '../report/running.ts';
import { cephLines, cephPoolOf, withCeph } from './ceph.ts';
import { simulatedGuests, simulatedStorage } from './guests.ts';
import { type CopiedGuest, haLines, isStartedByHa, toolOf } from './ha-lines.ts';
import { type CopiedDisk, disksOf, hardwareOf } from './hardware.ts';
import { disconnectedNics } from './networks.ts';
import { nfsExportPath, withServers } from './servers.ts';

/**
 * The size of a guest disk on a directory storage. It is small because these storages share a simulated node's 32 GiB
 * system disk.
 */
const DIRECTORY_DISK_GIB = 4;
const VDEVS_LENGTH_MAX = 4000;

function vdevKeyword({ type, draid }: Vdev): string[] {
  if (type === 'disk') return [];
  return [draid ? `${type}:${draid.data}d:${draid.spares}s` : type];
}

/** The arguments of `zpool create`. A lone disk must come before the groups of its class, or it would join one. */
function vdevArguments(
  pool: Pool,
  disks: readonly CopiedDisk[],
  nameOf: (disk: CopiedDisk) => string,
): string {
  const classes = [...new Set<Vdev['class']>(['data', ...pool.vdevs.map((vdev) => vdev.class)])];
  const words = classes.flatMap((each) => {
    const vdevs = pool.vdevs.filter((vdev) => vdev.class === each);
    vdevs.sort((one, other) => vdevKeyword(one).length - vdevKeyword(other).length);
    const members = vdevs.flatMap((vdev) => [
      ...vdevKeyword(vdev),
      ...disks.filter((disk) => disk.vdev === vdev).map(nameOf),
    ]);
    return each === 'data' ? members : [each, ...members];
  });
  return ['-f', ...words].join(' ');
}

function poolSpec(pool: Pool, disks: readonly CopiedDisk[]) {
  const byId = vdevArguments(pool, disks, ({ disk, physical }) =>
    physical === disk.device ? disk.device : disk.byId,
  );
  const vdevs =
    byId.length <= VDEVS_LENGTH_MAX ? byId : vdevArguments(pool, disks, ({ disk }) => disk.device);
  return { name: pool.name, hosts: [pool.node], vdevs };
}

function storageSection(cluster: Cluster, { hosts }: ClusterSpec, storage: Storage): string[] {
  const { id, kind, pool } = storage;
  const content = '\tcontent images,rootdir\n';
  const nodes = cluster.inventory.pools.filter(({ name }) => name === pool).map(({ node }) => node);
  if (kind === 'zfs' && nodes.length > 0)
    return [`zfspool: ${id}\n\tpool ${pool}\n${content}\tnodes ${nodes.join()}\n\tsparse 1\n`];
  if (kind === 'ceph') return [`rbd: ${id}\n${content}\tkrbd 0\n\tpool ${cephPoolOf(cluster, storage)}\n`];
  const server = hosts.find(({ exports }) => exports?.includes(nfsExportPath(storage)));
  const [address] = Object.values(server?.addresses ?? {});
  if (address)
    return [
      `nfs: ${id}\n\texport ${nfsExportPath(storage)}\n\tpath /mnt/pve/${id}\n\tserver ${address}\n${content}`,
    ];
  return kind === 'local' && id !== 'local' ? [`dir: ${id}\n\tpath /var/lib/vz\n${content}`] : [];
}

/**
 * Returns the setup lines that restrict a storage to the nodes on which it is allowed and active. They must run after
 * the guests are created.
 */
function restrictionLines({ nodes, pools }: Inventory, storage: Storage): string[] {
  const { id, kind, isDisabled, inactiveOn = [] } = storage;
  const hasIt = (node: string) =>
    kind !== 'zfs' || pools.some((pool) => pool.node === node && pool.name === storage.pool);
  const all = nodes.map(({ name }) => name).filter(hasIt);
  const usable = all.filter(
    (node) => !isDisabled && !inactiveOn.includes(node) && (storage.nodes?.includes(node) ?? true),
  );
  if (usable.length === all.length || id === 'local') return [];
  return [`${all[0]}# pvesm set ${id} ${usable.length > 0 ? `--nodes ${usable.join()}` : '--disable 1'}`];
}

const syncedReplicas = ({ replicas }: Guest) => replicas.filter(hasData);

function guestSpec(inventory: Inventory, guest: CopiedGuest, storage: Storage): GuestSpec {
  const { id, type, name, node, memoryMib, diskGib } = guest;
  const replicas = storage.kind === 'zfs' ? syncedReplicas(guest) : [];
  const [first] = replicas;
  return {
    id,
    type,
    name,
    host: node,
    memoryMib,
    storage: storage.id,
    diskGib: storage.kind === 'local' ? DIRECTORY_DISK_GIB : Math.max(DIRECTORY_DISK_GIB, diskGib),
    ...(first
      ? { replication: { schedule: first.schedule, to: replicas.map((replica) => replica.node) } }
      : {}),
    ha: isStartedByHa(inventory, guest),
  };
}

/** Returns the commands that create a guest whose storage is unknown, as a diskless VM that any node can start. */
function disklessCommands(inventory: Inventory, guest: CopiedGuest): string[] {
  const { id, name, memoryMib } = guest;
  return [
    `qm create ${id} --name ${name} --memory ${memoryMib} --net0 virtio,bridge=vmbr0`,
    `qm start ${id}`,
    ...(isStartedByHa(inventory, guest) ? [`ha-manager add vm:${id} --state started`] : []),
  ];
}

/**
 * Returns the commands that match the guest's replication jobs to the pasted ones. A job that does not keep its
 * replica up to date is simulated as disabled.
 */
function replicationCommands(guest: Guest): string[] {
  const synced = syncedReplicas(guest);
  const unsynced = guest.replicas.filter((replica) => !synced.includes(replica));
  return [...synced, ...unsynced].flatMap(({ node, schedule, state = 'ok' }, at) => {
    const job = `${guest.id}-${at}`;
    if (at >= synced.length)
      return `pvesr create-local-job ${job} ${node} --schedule '${schedule}' --disable 1`;
    return [
      ...(schedule === synced[0]?.schedule ? [] : [`pvesr update ${job} --schedule '${schedule}'`]),
      ...(state === 'ok' ? [] : [`pvesr disable ${job}`]),
    ];
  });
}

function guestLines(inventory: Inventory, guest: CopiedGuest, storage: Storage | undefined): string[] {
  const { id, node, startsOnBoot, isRunning } = guest;
  const commands = [
    ...(storage ? [] : disklessCommands(inventory, guest)),
    ...(storage?.kind === 'zfs' ? replicationCommands(guest) : []),
    ...(startsOnBoot ? [`${toolOf(guest)} set ${id} --onboot 1`] : []),
    ...(isRunning ? [] : [`${toolOf(guest)} stop ${id}`]),
  ];
  return commands.map((command) => `${node}# ${command}`);
}

/**
 * Returns the guests to simulate, each with its storage. Guests of offline nodes count as running, because the setup
 * powers those nodes off later.
 */
function copiedGuests(cluster: Cluster): { guest: CopiedGuest; storage: Storage | undefined }[] {
  const { inventory } = cluster;
  const nodes = inventory.nodes.map((node) => ({ ...node, isOffline: false }));
  const running = new Set(runningGuests({ ...inventory, nodes }));
  return simulatedGuests(inventory).map((guest) => {
    const storage = simulatedStorage(cluster, guest);
    return { guest: { ...guest, type: storage ? guest.type : 'vm', isRunning: running.has(guest) }, storage };
  });
}

/** Returns the setup lines that power off the offline nodes and wait until HA has reacted. */
function offlineLines({ inventory }: Cluster): string[] {
  const offline = inventory.nodes.filter(({ isOffline }) => isOffline);
  return offline.length === 0
    ? []
    : [...offline.map(({ name }) => `@ fault power-off ${name}`), '@ advance 5m'];
}

export function simulatedCopyStart(cluster: Cluster): Start {
  const { inventory, assumptions } = cluster;
  const guests = copiedGuests(cluster);
  const disks = new Map(inventory.nodes.map(({ name }) => [name, disksOf(cluster, name)]));
  const hardware = withServers(cluster, hardwareOf(cluster));
  const storages = inventory.storages.filter(
    (storage) => storage.kind === 'zfs' || guests.some((each) => each.storage === storage),
  );
  const sections = [
    'dir: local\n\tpath /var/lib/vz\n\tcontent iso,vztmpl,backup,images,rootdir\n',
    ...storages.flatMap((storage) => storageSection(cluster, hardware, storage)),
  ];
  const failed = [...disks].flatMap(([node, own]) =>
    own.filter(({ isFailed }) => isFailed).map(({ disk }) => `@ fault pull-disk ${node} ${disk.device}`),
  );
  const silent =
    assumptions.hasQdevice && inventory.isQdeviceSilent
      ? [`@ fault power-off ${qdeviceName(inventory)}`]
      : [];
  const hasCeph = inventory.storages.some(({ kind }) => kind === 'ceph');
  return {
    cluster: {
      ...(hasCeph ? withCeph(hardware, cluster) : hardware),
      pveFiles: { 'storage.cfg': sections.join('\n') },
      vmBootMs: assumptions.bootSeconds * 1000,
    },
    workload: {
      pools: inventory.pools.map((pool) => poolSpec(pool, disks.get(pool.node) ?? [])),
      guests: guests.flatMap(({ guest, storage }) => (storage ? [guestSpec(inventory, guest, storage)] : [])),
    },
    setup: [
      ...guests.flatMap(({ guest, storage }) => guestLines(inventory, guest, storage)),
      ...haLines(
        inventory,
        guests.map(({ guest }) => guest),
      ),
      ...storages.flatMap((storage) => restrictionLines(inventory, storage)),
      ...failed,
      ...(hasCeph ? cephLines(cluster) : []),
      ...silent,
      ...disconnectedNics(cluster).map(({ host, nic }) => `@ fault unplug ${host} ${nic}`),
      ...offlineLines(cluster),
      `@ advance ${assumptions.bootSeconds + 30}s`,
    ],
  };
}
