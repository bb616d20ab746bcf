/** The `Start` of the simulated copy. Every name in its commands has passed the inventory's patterns. */
import type { GuestSpec, Start } from '../../start/start.ts';
import type { Cluster, Guest, Pool, Storage, Vdev } from '../inventory.ts';
import { cephLines, cephPoolOf, withCeph } from './ceph.ts';
import { simulatedStorage, standIns } from './guests.ts';
import { disksOf, hardwareOf, type TwinDisk } from './hardware.ts';

/** Directory storages share the 32 GiB system disk of a simulated node. */
const DIRECTORY_DISK_GIB = 4;
const VDEVS_LENGTH_MAX = 4000;

function vdevWord({ type, draid }: Vdev): string[] {
  if (type === 'disk') return [];
  return [draid ? `${type}:${draid.data}d:${draid.spares}s` : type];
}

/** The arguments of `zpool create`. A lone disk must come before the groups of its class, or it would join one. */
function vdevWords(pool: Pool, disks: readonly TwinDisk[], nameOf: (disk: TwinDisk) => string): string {
  const classes = [...new Set<Vdev['class']>(['data', ...pool.vdevs.map((vdev) => vdev.class)])];
  const words = classes.flatMap((each) => {
    const vdevs = pool.vdevs.filter((vdev) => vdev.class === each);
    vdevs.sort((one, other) => vdevWord(one).length - vdevWord(other).length);
    const members = vdevs.flatMap((vdev) => [
      ...vdevWord(vdev),
      ...disks.filter((disk) => disk.vdev === vdev).map(nameOf),
    ]);
    return each === 'data' ? members : [each, ...members];
  });
  return ['-f', ...words].join(' ');
}

function poolSpec(pool: Pool, disks: readonly TwinDisk[]) {
  const byId = vdevWords(pool, disks, ({ disk, physical }) =>
    physical === disk.device ? disk.device : disk.byId,
  );
  const vdevs = byId.length <= VDEVS_LENGTH_MAX ? byId : vdevWords(pool, disks, ({ disk }) => disk.device);
  return { name: pool.name, hosts: [pool.node], vdevs };
}

function storageSection(cluster: Cluster, storage: Storage): string[] {
  const [{ inventory }, { id, kind, pool }] = [cluster, storage];
  const content = '\tcontent images,rootdir\n';
  const nodes = inventory.pools.filter(({ name }) => name === pool).map(({ node }) => node);
  if (kind === 'zfs' && nodes.length > 0)
    return [`zfspool: ${id}\n\tpool ${pool}\n${content}\tnodes ${nodes.join()}\n\tsparse 1\n`];
  if (kind === 'ceph') return [`rbd: ${id}\n${content}\tkrbd 0\n\tpool ${cephPoolOf(cluster, storage)}\n`];
  return kind === 'local' && id !== 'local' ? [`dir: ${id}\n\tpath /var/lib/vz\n${content}`] : [];
}

function guestSpec(
  { id, type, name, node, memoryMib, diskGib, replicas, isHa }: Guest,
  storage: Storage,
): GuestSpec {
  const [first] = storage.kind === 'zfs' ? replicas : [];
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
    ha: isHa ?? false,
  };
}

/** A guest on storage that is not modelled is a VM without a disk, which any node can start. */
function disklessCommands({ id, name, memoryMib, isHa }: Guest): string[] {
  const create = [
    `qm create ${id} --name ${name} --memory ${memoryMib} --net0 virtio,bridge=vmbr0`,
    `qm start ${id}`,
  ];
  return isHa ? [...create, `ha-manager add vm:${id} --state started`] : create;
}

function ruleCommands({ id, node, rule, isHa }: Guest, type: Guest['type']): string[] {
  if (!rule || !isHa) return [];
  // The guest stays where the paste shows it.
  const top = Math.max(...rule.nodes.map(({ priority }) => priority));
  const priorities = new Map([
    ...rule.nodes.map(({ name, priority }) => [name, priority] as const),
    [node, top],
  ]);
  const nodes = [...priorities].map(([name, priority]) => `${name}:${priority}`).join();
  return [
    `ha-manager rules add node-affinity rule-${id} --resources ${type}:${id} --nodes ${nodes} --strict ${rule.isStrict ? 1 : 0}`,
  ];
}

function guestLines(guest: Guest, storage: Storage | undefined): string[] {
  const { id, node, replicas, startsOnBoot } = guest;
  const type = storage ? guest.type : 'vm';
  const schedules = (storage?.kind === 'zfs' ? replicas : []).flatMap(({ schedule }, at) =>
    schedule === replicas[0]?.schedule ? [] : [`pvesr update ${id}-${at} --schedule '${schedule}'`],
  );
  const commands = [
    ...(storage ? schedules : disklessCommands(guest)),
    ...(startsOnBoot ? [`${type === 'vm' ? 'qm' : 'pct'} set ${id} --onboot 1`] : []),
    ...ruleCommands(guest, type),
  ];
  return commands.map((command) => `${node}# ${command}`);
}

/** The failure of the HA master takes longer, so the master sits where the paste shows it. */
function masterLines({ inventory: { nodes, master = nodes[0]?.name } }: Cluster): string[] {
  const others = nodes.filter(({ name }) => name !== master);
  const each = (verb: string) => others.map(({ name }) => `${name}# systemctl ${verb} pve-ha-crm`);
  return [...each('stop'), '@ advance 30s', ...each('start')];
}

/** Waits until HA has dealt with the nodes that are already missing. */
function offlineLines({ inventory }: Cluster): string[] {
  const offline = inventory.nodes.filter(({ isOffline }) => isOffline);
  return offline.length === 0
    ? []
    : [...offline.map(({ name }) => `@ fault power-off ${name}`), '@ advance 5m'];
}

export function twinStart(cluster: Cluster): Start {
  const { inventory, assumptions } = cluster;
  const guests = [...standIns(inventory.guests)]
    .filter(([guest, standIn]) => guest === standIn)
    .map(([guest]) => ({ guest, storage: simulatedStorage(cluster, guest) }));
  const disks = new Map(inventory.nodes.map(({ name }) => [name, disksOf(cluster, name)]));
  const hardware = hardwareOf(cluster);
  const storages = inventory.storages.filter((storage) => guests.some((each) => each.storage === storage));
  const sections = [
    'dir: local\n\tpath /var/lib/vz\n\tcontent iso,vztmpl,backup,images,rootdir\n',
    ...storages.flatMap((storage) => storageSection(cluster, storage)),
  ];
  const failed = [...disks].flatMap(([node, own]) =>
    own.filter(({ isFailed }) => isFailed).map(({ disk }) => `@ fault pull-disk ${node} ${disk.device}`),
  );
  const silent =
    assumptions.hasQdevice && inventory.isQdeviceSilent
      ? [`@ fault power-off ${hardware.hosts.at(-1)?.name}`]
      : [];
  const hasCeph = storages.some(({ kind }) => kind === 'ceph');
  return {
    cluster: {
      ...(hasCeph ? withCeph(hardware, cluster) : hardware),
      pveFiles: { 'storage.cfg': sections.join('\n') },
      vmBootMs: assumptions.bootSeconds * 1000,
    },
    workload: {
      pools: inventory.pools.map((pool) => poolSpec(pool, disks.get(pool.node) ?? [])),
      guests: guests.flatMap(({ guest, storage }) => (storage ? [guestSpec(guest, storage)] : [])),
    },
    setup: [
      ...guests.flatMap(({ guest, storage }) => guestLines(guest, storage)),
      ...(guests.some(({ guest }) => guest.isHa) ? masterLines(cluster) : []),
      ...failed,
      ...(hasCeph ? cephLines(cluster) : []),
      ...silent,
      ...offlineLines(cluster),
      `@ advance ${assumptions.bootSeconds + 30}s`,
    ],
  };
}
