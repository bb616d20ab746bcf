/** Turns pools and guests into the commands that create them, for any host names. */
import type { ShellWorld } from '#shell/types.ts';
import type { Condition, ScriptLine } from '../script/script.ts';
import { parseSetup } from '../script/script.ts';
import { answersOn, isReplicated, isStartedByHa, memberCount } from './readiness.ts';
import type { GuestSpec, PoolSpec, Workload } from './start.ts';

type World = Readonly<ShellWorld>;

const TEMPLATE = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst';

function poolLines(world: World, pool: PoolSpec, nodes: readonly string[]): string[] {
  const { name, vdevs, storage, hosts = nodes } = pool;
  const create = hosts.map((host) => `${host}# zpool create -o ashift=12 ${name} ${vdevs}`);
  if (storage === undefined) return create;
  const add = `pvesm add zfspool ${storage} --pool ${name} --content images,rootdir --sparse 1`;
  // Cluster members share their storage configuration.
  const member = hosts.find((host) => memberCount(world, host) > 0);
  const standalone = hosts.filter((host) => memberCount(world, host) === 0).map((host) => `${host}# ${add}`);
  if (member === undefined) return [...create, ...standalone];
  return [...create, `${member}# ${add}${pool.hosts ? ` --nodes ${hosts.join(',')}` : ''}`, ...standalone];
}

function createCommands({ id, type, name, memoryMib, storage, diskGib }: GuestSpec): string[] {
  return type === 'vm'
    ? [
        `qm create ${id} --name ${name} --memory ${memoryMib} --cores 2 --ostype l26 --scsihw virtio-scsi-single --scsi0 ${storage}:${diskGib},discard=on,iothread=1 --net0 virtio,bridge=vmbr0`,
        `qm start ${id}`,
      ]
    : [
        `pct create ${id} ${TEMPLATE} --hostname ${name} --rootfs ${storage}:${diskGib} --memory ${memoryMib} --unprivileged 1 --features nesting=1 --net0 name=eth0,bridge=vmbr0,ip=dhcp`,
        `pct start ${id}`,
      ];
}

/**
 * Returns the commands that create a guest, and the conditions under which it is ready. `nodes` are the nodes that
 * have its storage.
 */
function guestPlan(guest: GuestSpec, nodes: readonly string[]) {
  const { id, type, replication, ha, host = nodes[0] ?? '' } = guest;
  const sid = `${type}:${id}`;
  const targets = replication ? (replication.to ?? nodes.filter((node) => node !== host)) : [];
  const jobs = targets.map((_, at) => `${id}-${at}`);
  const commands = [
    ...createCommands(guest),
    ...jobs.map(
      (job, at) => `pvesr create-local-job ${job} ${targets[at]} --schedule '${replication?.schedule}'`,
    ),
    ...(ha ? [`ha-manager add ${sid} --state started`] : []),
  ];
  const conditions: Condition[] = [
    { text: `${sid} is running`, isMet: (world) => answersOn(world, host, String(id)) },
    { text: `${sid} is replicated`, isMet: (world) => isReplicated(world, host, ...jobs) },
    { text: `HA manages ${sid}`, isMet: (world) => !ha || isStartedByHa(world, host, host, sid) },
  ];
  return { lines: commands.map((command) => `${host}# ${command}`), conditions };
}

/** Script lines for this cluster, followed by the conditions under which the workload is up. */
export function workloadPlan(world: World, { pools = [], guests = [] }: Workload): readonly ScriptLine[] {
  const nodes = Object.values(world.hardware.hosts)
    .filter(({ role, power }) => role === 'pve' && power === 'on')
    .map(({ name }) => name);
  const plans = guests.map((guest) =>
    guestPlan(guest, pools.find(({ storage }) => storage === guest.storage)?.hosts ?? nodes),
  );
  return [
    ...parseSetup([
      ...pools.flatMap((pool) => poolLines(world, pool, nodes)),
      ...plans.flatMap(({ lines }) => lines),
    ]),
    ...plans.flatMap(({ conditions }) =>
      conditions.map((condition) => ({ kind: 'until', conditions: [condition] }) as const),
    ),
  ];
}
