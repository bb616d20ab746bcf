/**
 * Builds the view model of the cluster picture from the simulator's state (the World). A witness is a host that is
 * not a cluster node: a QDevice or a storage server.
 */

import { type Fact, factsOf } from '#course/models/faults/facts.ts';
import { type HostUnit, isHostUnit } from '#course/models/faults/parts.ts';
import { rackOf, referenceNodeOf } from '#course/models/faults/rack.ts';
import { isBroken, REPLICATION_STATES } from '#course/models/faults/replication-state.ts';
import { minuteClockText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import type { World } from '#simulator/cluster.ts';
import { storedManagerStatus } from '#simulator/ha/live/files.ts';
import { canReach } from '#simulator/hardware/reachability.ts';
import { corosyncConfig, quorumView } from '#simulator/quorum/views.ts';
import type { ClusterView, NodeItem, Tone, VoteToken, WitnessItem } from '../view.ts';
import { type Context, countdown, createContext, isPowered, itemOf } from './context.ts';
import { counters, latestOutages } from './counters.ts';
import { diskGroups } from './disks.ts';
import { type GuestContext, guestItems } from './guests.ts';
import { networkItem } from './networks.ts';
import { statusSentence } from './sentence.ts';

const HOST_STATES = [
  ['off', 'failed'],
  ['starting', 'degraded'],
  ['ending', 'degraded'],
  ['noCorosync', 'blocked'],
  ['blocked', 'blocked'],
  ['quorate', 'healthy'],
  ['alone', 'healthy'],
] as const;

function hostState(
  { world, text, conceal }: Context,
  facts: readonly Fact[],
  host: string,
): readonly [Tone, string] | undefined {
  if (world.hardware.hosts[host]?.power === 'on' && world.os[host]?.bootProblem)
    return ['failed', text('host.bootFailed')];
  if (conceal && world.os[host]?.boot === 'up') return ['unknown', text('host.on')];
  const hostFacts = facts.filter((fact) => 'host' in fact && fact.host === host);
  const state = HOST_STATES.find(([code]) => hostFacts.some((fact) => fact.code === code));
  return state && [state[1], text(`host.${state[0]}`)];
}

/** More tokens would not fit beside a node's state. */
const TOKENS_MAX = 7;

function voteTokens({ world, conceal }: Context, host: string): Pick<NodeItem, 'tokens'> {
  const view = conceal ? undefined : quorumView(world, host);
  if (!view || view.expectedVotes > TOKENS_MAX) return {};
  const counted = view.members.map((_, at): VoteToken => (at === 0 ? 'self' : 'node'));
  if (view.device?.votes) counted.push('qdevice');
  if (counted.length !== view.totalVotes) return {};
  const length = Math.max(view.expectedVotes, counted.length);
  return { tokens: Array.from({ length }, (_, at) => counted[at] ?? 'missing') };
}

function nodeItem(context: GuestContext, facts: readonly Fact[], unit: HostUnit): NodeItem {
  const { world, text, conceal, ha } = context;
  const { part, picture, reset } = unit;
  const [tone, status] = hostState(context, facts, part.name) ?? ['unknown', ''];
  const isFencing = !conceal && ha?.node_status[part.name] === 'fence';
  const failedServices = part.harms.filter(
    ({ kind, name }) => kind === 'service' && world.os[part.name]?.units[name]?.active === 'failed',
  );
  return {
    ...itemOf(context, part, isFencing ? 'fenced' : tone, isFencing ? `${status} · Fencing` : status),
    isOn: isPowered(context, part.name),
    ...(picture?.count && !conceal ? { votes: text('host.votes', { ...picture.count }) } : {}),
    ...voteTokens(context, part.name),
    warnings: [
      ...(reset && !conceal ? [text('host.reset', { span: countdown(context, reset.inMs) })] : []),
      ...(conceal ? [] : failedServices).map(({ name }) => text('host.serviceFailed', { name })),
    ],
    guests: guestItems(context, unit),
    storage: diskGroups(context, unit),
  };
}

function witnessState(
  { text }: Context,
  { part, ports, vote }: HostUnit,
  isConfigured: boolean,
): readonly [Tone, string] {
  if (ports.every(({ carries }) => carries === 'nothing')) return ['failed', text('guest.unreachable')];
  if (part.harms.some(({ name, isDone }) => name === 'corosync-qnetd' && isDone))
    return ['failed', text('guest.stopped')];
  if (vote === 'counted') return ['healthy', text('witness.votes')];
  return [isConfigured ? 'degraded' : 'unknown', text('witness.noVote')];
}

function witnessItem(
  context: Context,
  facts: readonly Fact[],
  unit: HostUnit,
  nodes: readonly HostUnit[],
): WitnessItem {
  const { world } = context;
  const { part } = unit;
  // Include the host name, which labels the QDevice's terminal tab, unless there is no terminal (as on the landing
  // page).
  const name = 'shell' in world ? `QDevice ${part.name}` : 'QDevice';
  const isQDevice = unit.vote !== undefined;
  const isConfigured =
    isQDevice && nodes.some((node) => quorumView(world, node.part.name)?.device?.configuredVotes);
  const isLinked = (node: HostUnit) =>
    (context.conceal || node.picture?.hasDeviceVote === true) &&
    Object.keys(world.hardware.networks).some((network) =>
      canReach(world, node.part.name, part.name, network),
    );
  const configs = nodes.flatMap((node) => corosyncConfig(world, node.part.name) ?? []);
  const isUnused = !isQDevice || (configs.length > 0 && configs.every(({ device }) => !device));
  const state: readonly [Tone, string] =
    isUnused && world.os[part.name]?.boot === 'up'
      ? ['unknown', context.text('witness.notSetUp')]
      : (hostState(context, facts, part.name) ?? witnessState(context, unit, isConfigured));
  return {
    ...itemOf(context, part, ...state),
    ...(isQDevice ? { label: name, name } : {}),
    isOn: isPowered(context, part.name),
    links: isConfigured ? nodes.map(isLinked) : [],
  };
}

function storageServerItem(context: Context, facts: readonly Fact[], { part, ports }: HostUnit): WitnessItem {
  const { text } = context;
  const isCutOff = ports.every(({ carries }) => carries === 'nothing');
  const state: readonly [Tone, string] =
    hostState(context, facts, part.name) ??
    (isCutOff ? ['failed', text('guest.unreachable')] : ['healthy', text('host.on')]);
  const name = `Storage ${part.name}`;
  return {
    ...itemOf(context, part, ...state),
    label: name,
    name,
    isOn: isPowered(context, part.name),
    links: [],
    isStorage: true,
  };
}

function replicationArrow(
  { text, conceal }: Context,
  nodes: readonly HostUnit[],
): Pick<ClusterView, 'replication'> {
  const copies = nodes.flatMap((node) => node.copies);
  const state = REPLICATION_STATES.find((candidate) => copies.some((copy) => copy.state === candidate));
  if (nodes.length !== 2 || !state) return {};
  const [toFirst = false, toSecond = false] = nodes.map((node) => node.copies.length > 0);
  const isWorking = !conceal && (state === 'fresh' || state === 'running');
  const tone = isBroken(state) ? 'degraded' : isWorking ? 'healthy' : 'unknown';
  // While concealed, the label says that replication is stalled, but not why.
  const shown = conceal ? (isBroken(state) ? 'frozen' : 'fresh') : state;
  const waitS = Math.min(...copies.flatMap((copy) => (copy.state === shown && copy.retryInS) || []));
  const label =
    (shown === 'failed' || shown === 'retrying') && Number.isFinite(waitS)
      ? text(`replication.${shown}.next`, { time: minuteClockText(waitS) })
      : text(`replication.${shown}`);
  return { replication: { toFirst, toSecond, label, tone } };
}

/**
 * Builds the view of the cluster's nodes, witnesses and networks. `conceal` omits what would answer a lab's question:
 * counters, status sentence, quorum, HA states, disk health and replica ages.
 */
export function clusterView(world: World, lang: Lang, conceal = false): ClusterView {
  const rack = rackOf(world);
  const facts = factsOf(world, rack);
  const hosts = rack.filter(isHostUnit);
  const units = hosts.filter(({ kind }) => kind === 'host');
  const outages = latestOutages(world, units);
  const ha = storedManagerStatus(world, referenceNodeOf(world) ?? '');
  const context = { ...createContext(world, lang, conceal), ha, outages };
  const nodes = units.map((unit) => nodeItem(context, facts, unit));
  const witnesses = hosts
    .filter(({ kind }) => kind === 'witness')
    .map((unit) =>
      world.hardware.hosts[unit.part.name]?.exports
        ? storageServerItem(context, facts, unit)
        : witnessItem(context, facts, unit, units),
    );
  const networks = rack
    .filter(({ kind }) => kind === 'switch')
    .map(({ part }) => networkItem(context, part, units));
  const view = { nodes, witnesses, networks, ...replicationArrow(context, units) };
  if (conceal) return view;
  const disks = nodes.flatMap(({ storage }) => storage).flatMap((group) => group.disks);
  const parts = [...networks, ...networks.flatMap(({ cables }) => cables), ...witnesses, ...disks];
  return {
    ...view,
    summary: { ...statusSentence(context, facts, parts), counters: counters(context, units) },
  };
}
