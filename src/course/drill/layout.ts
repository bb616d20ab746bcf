/** Turns a layout, a setup and a seed into the Start of a drill. Stored attempts restart if the result changes. */

import { fillShellText } from '#i18n/placeholders.ts';
import type { ClusterSpec, HostSpec } from '#simulator/scenario.ts';
import { LAB, labCluster, labNode, QDEVICE_VERSION } from '#simulator/scenarios/lab-world.ts';
import type { Layout, NodeRole } from '../exercise/drill-schema.ts';
import { type Names, namesOf } from '../exercise/ticket-names.ts';
import { standardHarmChecks, type WrittenHarm } from '../judge/standard-harms.ts';
import { scriptEntries } from '../script/script.ts';
import type { GuestSpec, Start } from '../start/start.ts';

const DAY_MS = 86_400_000;

/**
 * Script lines that run before the drill's setup. They let the guests write for a while, so that there is data to
 * lose.
 */
export const WARM_UP = ['@ advance 3m'];

/** The cluster generated for one case of a drill: its names, nodes, guests and Start. */
export interface Setting {
  readonly names: Names;
  readonly layout: Layout;
  /** The node names, sorted so that the order does not reveal their roles. */
  readonly nodes: readonly string[];
  readonly vmids: readonly string[];
  readonly start: Start & { readonly cluster: ClusterSpec };
}

function nodeSpec(role: NodeRole, index: number, names: Names, layout: Layout): HostSpec {
  const { diskGb = 960 } = layout;
  const disks = (labNode(index + 1).disks ?? [])
    .filter(({ device }) => device.startsWith('sd'))
    .map((disk, bay) => {
      const serial = `${names.serial}${index + 1}${bay + 1}`;
      const sizeBytes = (disk.sizeBytes * diskGb) / 960;
      return {
        ...disk,
        serial,
        sizeBytes,
        model: `SATA SSD ${diskGb} GB`,
        byId: `ata-SSD${diskGb}_${serial}`,
      };
    });
  return {
    name: names[role],
    role: 'pve',
    addresses: {
      lan: names[`${role}Ip`],
      corosync0: names[`${role}Ring0`],
      corosync1: names[`${role}Ring1`],
    },
    disks,
    ...(layout.hasZfsRoot ? { bootMirror: ['sda', 'sdb'] } : {}),
    ...(layout.qdevice === 'active'
      ? { packages: { 'corosync-qdevice': QDEVICE_VERSION }, enabledUnits: ['corosync-qdevice'] }
      : {}),
  };
}

function clusterSpec(names: Names, layout: Layout, seed: number): ClusterSpec {
  const roles = (['a', 'b', 'c'] as const)
    .slice(0, layout.nodes)
    .sort((one, other) => (names[one] < names[other] ? -1 : 1));
  const members = roles.filter((role) => role !== 'c' || !layout.hasOutsider);
  const linkNumbers: readonly (0 | 1)[] = layout.hasSingleLink ? [0] : [0, 1];
  const isActive = layout.qdevice === 'active';
  const device = { host: names.qdeviceIp, algorithm: 'ffsplit', tls: 'on', votes: 1 } as const;
  const qdevice: HostSpec = {
    name: names.qdevice,
    role: 'witness',
    addresses: { lan: names.qdeviceIp },
    ...(isActive ? { packages: { 'corosync-qnetd': QDEVICE_VERSION } } : {}),
  };
  return {
    ...LAB,
    name: 'drill',
    startEpochMs: LAB.startEpochMs + (seed % 20) * DAY_MS,
    hosts: [
      ...roles.map((role, index) => nodeSpec(role, index, names, layout)),
      ...(layout.qdevice ? [qdevice] : []),
    ],
    cluster: {
      ...labCluster(members.length, isActive ? device : undefined),
      clusterName: names.cluster,
      linkNumbers,
      nodes: members.map((role, index) => ({
        name: names[role],
        nodeId: index + 1,
        votes: 1,
        addresses: Object.fromEntries(linkNumbers.map((link) => [link, names[`${role}Ring${link}`]])),
      })),
    },
  };
}

function guestSpecs(names: Names, { isReplicated, hasHa, secondGuestOn }: Layout): GuestSpec[] {
  const shared = { type: 'vm', memoryMib: 2048, storage: names.storage, diskGib: 32 } as const;
  const first: GuestSpec = {
    ...shared,
    id: Number(names.vm),
    name: names.vmName,
    host: names.a,
    ...(isReplicated ? { replication: { schedule: '*/5', to: [names.b] } } : {}),
    ...(hasHa ? { ha: true } : {}),
  };
  if (!secondGuestOn) return [first];
  return [first, { ...shared, id: Number(names.vm2), name: names.vm2Name, host: names[secondGuestOn] }];
}

export function settingOf(layout: Layout, script: string, seed: number): Setting {
  const names = namesOf(seed);
  const cluster = clusterSpec(names, layout, seed);
  const guests = guestSpecs(names, layout);
  const pool = {
    name: names.pool,
    vdevs: fillShellText(layout.vdevs ?? 'mirror {disk1} {disk2}', names),
    storage: names.storage,
  };
  const own = script.trim() === '' ? [] : scriptEntries(fillShellText(script.trimEnd(), names));
  return {
    names,
    layout,
    nodes: cluster.hosts.filter(({ role }) => role === 'pve').map(({ name }) => name),
    vmids: guests.map(({ id }) => String(id)),
    start: { cluster, seed, workload: { pools: [pool], guests }, setup: [...WARM_UP, ...own] },
  };
}

/** Returns the harm checks that apply to every drill with this layout. */
export function standardHarms({ names, layout, nodes, vmids }: Omit<Setting, 'start'>): WrittenHarm[] {
  return standardHarmChecks({
    guests: vmids.map((vmid) => `vm:${vmid}`),
    replicated: layout.isReplicated ? [`vm:${names.vm}`] : [],
    withHa: layout.hasHa ? [`vm:${names.vm}`] : [],
    nodes,
    members: nodes.filter((node) => !layout.hasOutsider || node !== names.c),
    awaitingVote: layout.qdevice === 'host' ? nodes : [],
  });
}
