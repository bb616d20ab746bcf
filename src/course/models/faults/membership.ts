/** Each node's own view of its cluster: state, votes and members. */
import type { World } from '#simulator/cluster.ts';
import { canReach } from '#simulator/hardware/reachability.ts';
import type { Host } from '#simulator/hardware/types.ts';
import { quorumView } from '#simulator/quorum/views.ts';

export type HostState = 'off' | 'starting' | 'alone' | 'quorate' | 'blocked';

/** The vote counts as a host sees them, which may differ from the actual state. */
export interface VoteCount {
  readonly total: number;
  readonly expected: number;
  readonly quorum: number;
}

export interface HostMembership {
  readonly name: string;
  readonly state: HostState;
  /** The host's vote counts. Absent while Corosync is not running on it. */
  readonly count?: VoteCount;
  /** Whether the QDevice's vote counts for this host. */
  readonly hasDeviceVote: boolean;
  /** Nodes that the host still counts as members although they are down or cut off. */
  readonly misses: readonly string[];
}

const COROSYNC = 'corosync.service';

function stateOf(world: World, host: Host, isQuorate: boolean | undefined): HostState {
  if (host.power === 'off') return 'off';
  if (isQuorate !== undefined) return isQuorate ? 'quorate' : 'blocked';
  const os = world.os[host.name];
  const corosync = os?.units.corosync ?? os?.units[COROSYNC];
  const isComing = os?.boot !== 'up' || corosync?.active === 'activating' || corosync?.active === 'active';
  return isComing ? 'starting' : 'alone';
}

/** Whether `a` can reach `b` on any network. */
function isReachable(world: World, a: string, b: string): boolean {
  return a === b || Object.keys(world.hardware.networks).some((network) => canReach(world, a, b, network));
}

function hostMembership(world: World, host: Host): HostMembership {
  const { name } = host;
  const view = quorumView(world, name);
  const sees = view?.members.map((member) => member.name) ?? [];
  return {
    name,
    state: stateOf(world, host, view?.isQuorate),
    ...(view ? { count: { total: view.totalVotes, expected: view.expectedVotes, quorum: view.quorum } } : {}),
    hasDeviceVote: (view?.device?.votes ?? 0) > 0,
    misses: sees.filter((other) => !isReachable(world, name, other)),
  };
}

export function hostMemberships(world: World): readonly HostMembership[] {
  return Object.values(world.hardware.hosts)
    .filter(({ role }) => role === 'pve')
    .map((host) => hostMembership(world, host));
}
