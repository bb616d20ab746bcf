/**
 * Builds the rack view of a World, from the witness at the top to the UPS at the bottom. Loaded together with the
 * simulator.
 */
import type { World } from '#simulator/cluster.ts';
import { guestKindOf } from '#simulator/guests/kinds.ts';
import { dueReset } from '#simulator/ha/live/watchdog.ts';
import type { Host } from '#simulator/hardware/types.ts';
import { isWritable } from '#simulator/pmxcfs/cluster-status.ts';
import { type GuestFile, guestsOf } from '#simulator/pmxcfs/guests.ts';
import { CONFIG_PATH } from '#simulator/quorum/config-check.ts';
import { copiesOf } from './copies.ts';
import { type HostMembership, hostMemberships } from './membership.ts';
import type { DrawnCopy, DrawnGuest, FailureMode, HostUnit, Rack, SharedUnit } from './parts.ts';
import { portsOf } from './ports.ts';
import { storageOf } from './storage.ts';

const SERVICES = [
  'corosync',
  'corosync-qdevice',
  'corosync-qnetd',
  'pve-cluster',
  'pve-ha-crm',
  'pve-ha-lrm',
  'watchdog-mux',
];

function serviceFailureModes(world: World, host: string): readonly FailureMode[] {
  const os = world.os[host];
  if (os?.boot !== 'up') return [];
  return SERVICES.flatMap((name) => {
    const unit = os.units[name];
    return unit ? [{ kind: 'service', name, isDone: unit.pid === undefined }] : [];
  });
}

function isStandalone(world: World, host: string): boolean {
  return world.os[host]?.files[CONFIG_PATH] === undefined;
}

/** The node whose `/etc/pve` is treated as authoritative: one on which it is writable, or else the newest. */
export function referenceNodeOf(world: World): string | undefined {
  const all = Object.keys(world.pmxcfs.hosts);
  const members = all.filter((host) => !isStandalone(world, host));
  const nodes = members.length > 0 ? members : all;
  const versionOf = (host: string): number => world.pmxcfs.hosts[host]?.database.version ?? 0;
  return (
    nodes.find((host) => isWritable(world, host)) ?? nodes.sort((a, b) => versionOf(b) - versionOf(a))[0]
  );
}

function drawnGuest(
  world: World,
  host: string,
  { vmid, type }: Pick<GuestFile, 'vmid' | 'type'>,
): DrawnGuest {
  const process = world.guests.running[host]?.[vmid];
  const state = process === undefined ? 'stopped' : process.phase === 'up' ? 'up' : 'booting';
  return {
    kind: 'guest',
    host,
    name: vmid,
    label: `${guestKindOf(type).noun} ${vmid}`,
    harms: [{ kind: 'guest', name: vmid, isDone: process === undefined }],
    state,
  };
}

/** The guests that run on a host, and those that it owns but that run nowhere. */
function guestsOn(world: World, host: string, known: readonly GuestFile[]): readonly DrawnGuest[] {
  const { running } = world.guests;
  const runsElsewhere = (vmid: string) =>
    Object.entries(running).some(([other, guests]) => other !== host && guests[vmid] !== undefined);
  const here = Object.values(running[host] ?? {});
  const stopped = known.filter(
    ({ vmid, node }) => node === host && running[host]?.[vmid] === undefined && !runsElsewhere(vmid),
  );
  return [...here, ...stopped]
    .toSorted((a, b) => Number(a.vmid) - Number(b.vmid))
    .map((guest) => drawnGuest(world, host, guest));
}

/** The pending watchdog reset. Undefined during the normal countdown of a quorate node. */
function resetOf(world: World, host: string, isQuorate: boolean): HostUnit['reset'] {
  const due = dueReset(world, host);
  if (!due || (isQuorate && !due.isCertain)) return undefined;
  return { inMs: due.atMs - world.kernel.nowMs, isCertain: due.isCertain };
}

/** Returns the guests of a node that is not in the cluster, or undefined for a cluster member. */
function standaloneGuests(world: World, host: string): readonly GuestFile[] | undefined {
  const database = world.pmxcfs.hosts[host]?.database;
  return database && isStandalone(world, host) ? guestsOf(database) : undefined;
}

interface RackContext {
  readonly guests: readonly GuestFile[];
  readonly copies: readonly DrawnCopy[];
  readonly pictures: readonly HostMembership[];
}

function hostUnit(world: World, host: Host, { guests, copies, pictures }: RackContext): HostUnit {
  const { name, role, feed, power } = host;
  const picture = pictures.find((one) => one.name === name);
  const isCounted = pictures.some(({ hasDeviceVote }) => hasDeviceVote);
  const reset = resetOf(world, name, picture?.state === 'quorate');
  return {
    kind: role === 'pve' ? 'host' : 'witness',
    part: {
      kind: 'host',
      name,
      label: name,
      harms: [{ kind: 'power', name, isDone: power === 'off' }, ...serviceFailureModes(world, name)],
    },
    ports: portsOf(world, host),
    guests: guestsOn(world, name, standaloneGuests(world, name) ?? guests),
    copies: copies.filter(({ to }) => to === name),
    ...storageOf(world, host),
    ...(picture ? { picture } : {}),
    ...(world.os[name]?.units['corosync-qnetd'] ? { vote: isCounted ? 'counted' : 'missing' } : {}),
    ...(reset ? { reset } : {}),
    ...(feed === undefined ? {} : { feed }),
  };
}

function switchUnits({ hardware }: World): readonly SharedUnit[] {
  const { networks, switches, latencyMs } = hardware;
  return Object.values(networks).map(({ name, label, switch: own }) => ({
    kind: 'switch',
    part: {
      kind: 'switch',
      name: own,
      label,
      harms: [
        { kind: 'switch', name: own, isDone: switches[own]?.power !== 'on' },
        { kind: 'delay', name, isDone: (latencyMs[name] ?? 0) > 0 },
      ],
    },
    ...(switches[own]?.feed === undefined ? {} : { feed: switches[own].feed }),
  }));
}

function feedUnits({ hardware }: World): readonly SharedUnit[] {
  return Object.values(hardware.feeds).map(({ name, power }) => ({
    kind: 'feed',
    part: { kind: 'feed', name, label: name, harms: [{ kind: 'feed', name, isDone: power === 'off' }] },
  }));
}

export function rackOf(world: World): Rack {
  const viewer = referenceNodeOf(world);
  const database = viewer === undefined ? undefined : world.pmxcfs.hosts[viewer]?.database;
  const guests = database ? guestsOf(database) : [];
  const copies = viewer === undefined ? [] : copiesOf(world, viewer, guests);
  const known: RackContext = { guests, copies, pictures: hostMemberships(world) };
  const units = Object.values(world.hardware.hosts).map((host) => hostUnit(world, host, known));
  return [
    ...units.filter(({ kind }) => kind === 'witness'),
    ...switchUnits(world),
    ...units.filter(({ kind }) => kind === 'host'),
    ...feedUnits(world),
  ];
}
