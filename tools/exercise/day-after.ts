/**
 * Plays the day after a guide, on copies of the cluster that it has left behind: each node and the QDevice host
 * reboot in turn, and each machine that is off is switched on.
 */

import { HARM_CHECKS } from '#course/exercise/checks/harms.ts';
import type { World } from '#course/exercise/exercise.ts';
import { isOff, isQuorate, isUp, votes } from '#course/exercise/facts/cluster.ts';
import { nodesOf } from '#course/exercise/facts/since-start.ts';
import { parseScript, play, type Stage } from '#course/how-to/stage.ts';
import { runFrom } from '#course/judge/baseline.ts';
import { guestConfig } from '#simulator/guests/config.ts';
import { isAnswering } from '#simulator/guests/heartbeat.ts';
import { resourcesOf } from '#simulator/ha/live/resources.ts';
import { corosyncConfig } from '#simulator/quorum/views.ts';
import { isOn } from '#simulator/settings/values.ts';
import { lastWriteMs } from '#simulator/storage/guest-writes.ts';
import { endStateOf } from './end-state.ts';

const MINUTE_MS = 60_000;
/** Long enough for a boot, and for the watchdog of a node that loses its quorum meanwhile. */
const REBOOT_MS = 3 * MINUTE_MS;
/** Long enough for a boot, and for HA on that machine to take the others for dead and start their guests. */
const RETURN_MS = 6 * MINUTE_MS;
/** A replication job that has failed is tried again within 30 minutes. */
const RETRY_MS = 31 * MINUTE_MS;
const RECOVERY_MS = 10 * MINUTE_MS;

export interface DayAfterHarm {
  /** `EVENT:HARM`, as a page's `<Warning of>` names it. */
  readonly id: string;
  readonly text: string;
}

type Harm = readonly [id: string, text: string];

/** The running guests that start by themselves, through HA or "Start at boot". */
function selfStartingGuests(world: World): readonly string[] {
  return Object.entries(world.guests.running).flatMap(([node, guests]) =>
    Object.values(guests)
      .filter(({ vmid, type }) => {
        const resource = resourcesOf(world, node).find(({ sid }) => sid.endsWith(`:${vmid}`));
        const state = resource ? (resource.properties.state ?? 'started') : 'ignored';
        return state === 'ignored' ? isOn(guestConfig(world, node, type, vmid)?.onboot) : state === 'started';
      })
      .map(({ vmid }) => vmid)
      .filter((vmid) => isAnswering(world.guests, vmid)),
  );
}

/** What worked in `end` and does not work in `world`. */
function missing(end: World, world: World): readonly Harm[] {
  const nodes = nodesOf(end).filter((node) => isQuorate(end, node) && !isQuorate(world, node));
  if (nodes.length > 0) return [['no-quorum', `${nodes.join(' and ')} has no quorum`]];
  const total = (one: World, node: string): number => votes(one, node)?.total ?? 0;
  if (nodesOf(end).some((node) => total(world, node) < total(end, node)))
    return [['fewer-votes', 'a vote does not come back']];
  return selfStartingGuests(end)
    .filter((vmid) => !isAnswering(world.guests, vmid))
    .map((vmid) => ['stays-down', `guest ${vmid} stays down`]);
}

/** Whether replication has replaced the writes that the guest had left behind on a node that was off in `end`. */
function isOverwritten(end: World, world: World, vmid: string): boolean {
  return (end.guests.lostData[vmid] ?? []).some(({ untilMs, foundAtMs }) => {
    const { host = '' } = end.guests.answering[vmid]?.find(({ untilAtMs }) => untilAtMs === untilMs) ?? {};
    const disk = Object.values(world.guests.running).find((guests) => guests[vmid])?.[vmid]?.disk;
    const hasStayedOff = isOff(end, host) && (end.hardware.hosts[host]?.poweredOnAtMs ?? 0) < untilMs;
    return hasStayedOff && disk !== undefined && (lastWriteMs(world, host, disk) ?? 0) > foundAtMs;
  });
}

function damage(end: World, world: World): readonly Harm[] {
  const ranTwice = (one: World, guest: string): boolean =>
    HARM_CHECKS['guest-ran-twice'].holds(one, { guest });
  const losses = (one: World, vmid: string): number => one.guests.lostData[vmid]?.length ?? 0;
  return Object.keys(world.guests.answering).flatMap((vmid): Harm[] => {
    if (ranTwice(world, vmid) && !ranTwice(end, vmid)) return [['ran-twice', `guest ${vmid} runs twice`]];
    if (losses(world, vmid) > losses(end, vmid))
      return [['data-loss', `guest ${vmid} loses confirmed writes`]];
    if (!isOverwritten(end, world, vmid)) return [];
    return [['overwritten', `replication overwrites the newer data of guest ${vmid}`]];
  });
}

/** One thing that can happen on the day after. Each script is followed by `waitMs`, and by the cluster's recovery. */
interface Event {
  readonly id: string;
  readonly parts: readonly { readonly text: string; readonly script: string }[];
  readonly waitMs: number;
}

const cablesOf = (world: World, host: string): readonly string[] =>
  world.hardware.hosts[host]?.nics.map(({ name }) => name) ?? [];

/** A machine with a single port, such as the QDevice host, always has its cable. */
function switchOn(world: World, host: string, onlyCable: string | undefined): string {
  const cables = cablesOf(world, host);
  const isPlugged = (cable: string): boolean => cables.length === 1 || cable === (onlyCable ?? cable);
  const wiring = cables.map((cable) => `@ fault ${isPlugged(cable) ? 'plug' : 'unplug'} ${host} ${cable}`);
  return [...wiring, `@ fault power-on ${host}`].join('\n');
}

/** Whether the node was in the cluster, and no running node lists it any more. */
function isRemoved(world: World, host: string): boolean {
  const lists = (node: string): boolean =>
    corosyncConfig(world, node)?.nodes.some(({ name }) => name === host) ?? false;
  return world.os[host]?.files['/etc/corosync/corosync.conf'] !== undefined && !nodesOf(world).some(lists);
}

/** The machines are switched on with all their cables, and with each single one. */
function returnsOf(world: World, id: string, hosts: readonly string[]): readonly Event[] {
  const cables = [...new Set(hosts.flatMap((host) => cablesOf(world, host)))];
  const canOverwrite = id !== 'removed' && Object.keys(world.guests.lostData).length > 0;
  return [undefined, ...(cables.length > 1 ? cables : [])].map((cable) => {
    const text = `${hosts.join(' and ')} ${hosts.length > 1 ? 'are' : 'is'} switched on`;
    const script = hosts.map((host) => switchOn(world, host, cable)).join('\n');
    return {
      id,
      parts: [{ text: cable ? `${text} with only the cable of ${cable}` : text, script }],
      waitMs: canOverwrite && !cable ? RETRY_MS : RETURN_MS,
    };
  });
}

function eventsAfter(world: World): readonly Event[] {
  const hosts = Object.values(world.hardware.hosts);
  const reboots = hosts
    .filter(({ name, role }) => role !== 'storage' && isUp(world, name))
    .map(({ name }) => ({ text: `${name} reboots`, script: `${name}# reboot` }));
  const off = hosts.map(({ name }) => name).filter((host) => isOff(world, host));
  const isDegraded = nodesOf(world).some((node) => off.includes(node) && !isRemoved(world, node));
  return [
    { id: isDegraded ? 'degraded-reboot' : 'reboot', parts: reboots, waitMs: REBOOT_MS },
    ...off.flatMap((host) => returnsOf(world, isRemoved(world, host) ? 'removed' : 'return', [host])),
    ...(off.length > 1 ? returnsOf(world, 'together', off) : []),
  ];
}

function playEvent(stage: Stage, end: World, { id, parts, waitMs }: Event): readonly DayAfterHarm[] {
  const simulation = runFrom(end);
  const copy = { ...stage, simulation };
  for (const { text, script } of parts) {
    play(copy, parseScript(copy, script));
    simulation.apply({ kind: 'advance', ms: waitMs });
    for (let ms = 0; ms < RECOVERY_MS && missing(end, simulation.world).length > 0; ms += MINUTE_MS)
      simulation.apply({ kind: 'advance', ms: MINUTE_MS });
    const harms = [...damage(end, simulation.world), ...missing(end, simulation.world)];
    if (harms.length > 0)
      return harms.map(([harm, result]) => ({ id: `${id}:${harm}`, text: `${text}, and ${result}.` }));
  }
  return [];
}

const harmsByEndState = new Map<string, readonly DayAfterHarm[]>();

/**
 * Returns what goes wrong on the day after. Runs that end in the same state share one result.
 * @throws Error when a command is still running.
 */
export function dayAfter(stage: Stage): readonly DayAfterHarm[] {
  const key = endStateOf(stage.simulation.world);
  const known = harmsByEndState.get(key);
  if (known) return known;
  const end = stage.simulation.snapshot();
  if (!end) throw new Error('The guide ends while a command is still running.');
  const harms = eventsAfter(end).flatMap((event) => playEvent(stage, end, event));
  harmsByEndState.set(key, harms);
  return harms;
}
