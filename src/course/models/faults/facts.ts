/** Summarises the current state of a cluster as a list of facts. Loaded together with the simulator. */
import type { Forecast } from '#shell/forecast.ts';
import { copiesText, ioState } from '#simulator/ceph/on-demand.ts';
import type { World } from '#simulator/cluster.ts';
import { CONFIG_PATH } from '#simulator/quorum/config-check.ts';
import { linkViews } from '#simulator/quorum/views.ts';
import { lastOutage, type Obstacle, type Outage } from '#simulator/story/outages.ts';
import type { HostMembership, VoteCount } from './membership.ts';
import { type DrawnCopy, type HostUnit, isHostUnit, isIntact, type Rack } from './parts.ts';
import { isBroken } from './replication-state.ts';

export type Fact =
  | { readonly code: 'off' | 'starting' | 'ending' | 'alone' | 'noCorosync'; readonly host: string }
  | { readonly code: 'quorate' | 'blocked'; readonly host: string; readonly count: VoteCount }
  /** The host still counts these nodes as members although they are down or cut off. */
  | { readonly code: 'misses'; readonly host: string; readonly names: readonly string[] }
  /** The host reaches no peer over this network, but still does over another. */
  | { readonly code: 'linkDown'; readonly host: string; readonly network: string }
  | { readonly code: 'slow'; readonly network: string; readonly byMs: number }
  /** A pending watchdog reset. `resetUnless`: regaining quorum would still prevent it. */
  | { readonly code: 'reset' | 'resetUnless'; readonly host: string; readonly inMs: number }
  /** A pool that is not ONLINE, with its state as `zpool` prints it. */
  | { readonly code: 'pool'; readonly host: string; readonly pool: string; readonly state: string }
  | { readonly code: 'full'; readonly host: string; readonly pool: string }
  | { readonly code: 'voteCounts' | 'voteMissing'; readonly host: string }
  /** `away`: the guest is down. `back`: its outage ended recently. */
  | { readonly code: 'away' | 'back'; readonly guest: string; readonly outage: Outage }
  /** The reason why guests are still down. */
  | { readonly code: 'obstacle'; readonly obstacle: Obstacle }
  /** The forecast for a guest that is down, assuming no intervention. */
  | { readonly code: 'returns'; readonly guest: string; readonly host: string; readonly inMs: number }
  | { readonly code: 'stays'; readonly guest: string }
  | { readonly code: (typeof COPY_FACTS)[keyof typeof COPY_FACTS] | 'copyLeft'; readonly copy: DrawnCopy }
  | { readonly code: 'cephBlocked' | 'cephPauses' }
  /** Ceph has degraded objects. `copies` is a text such as `1021/3063 objects degraded (33.333%)`. */
  | { readonly code: 'cephDegraded'; readonly copies: string };

function membership(world: World, { name: host, state, count }: HostMembership): Fact {
  if (state === 'off') return { code: 'off', host };
  if (world.os[host]?.boot === 'shutting-down') return { code: 'ending', host };
  if (state === 'starting') return { code: 'starting', host };
  if (count && state !== 'alone') return { code: state, host, count };
  return { code: world.os[host]?.files[CONFIG_PATH] ? 'noCorosync' : 'alone', host };
}

function warningFacts(host: string, { reset }: HostUnit, misses: readonly string[]): readonly Fact[] {
  if (reset) return [{ code: reset.isCertain ? 'reset' : 'resetUnless', host, inMs: reset.inMs }];
  return misses.length > 0 ? [{ code: 'misses', host, names: misses }] : [];
}

/** The networks on which a node has lost all the peers that it still reaches over another. */
function linkFacts(world: World, host: string): readonly Fact[] {
  const links = linkViews(world, host);
  const reached = new Set(links.filter(({ isConnected }) => isConnected).map(({ peerNodeId }) => peerNodeId));
  const known = links.filter(({ peerNodeId }) => reached.has(peerNodeId));
  const { hosts, networks } = world.hardware;
  return (hosts[host]?.nics ?? []).flatMap(({ address, network }): Fact[] => {
    const own = known.filter(({ localAddress }) => localAddress === address);
    if (own.length === 0 || own.some(({ isConnected }) => isConnected)) return [];
    return [{ code: 'linkDown', host, network: networks[network]?.label ?? network }];
  });
}

function slowFacts({ hardware: { latencyMs, networks } }: World): readonly Fact[] {
  return Object.entries(latencyMs)
    .filter(([, byMs]) => byMs > 0)
    .map(([name, byMs]) => ({ code: 'slow', network: networks[name]?.label ?? name, byMs }));
}

function poolFacts(host: string, { pools }: HostUnit): readonly Fact[] {
  return pools.flatMap((pool): Fact[] => {
    const { name, state } = pool;
    if (state === undefined) return [];
    return [
      ...(state === 'ONLINE' ? [] : [{ code: 'pool', host, pool: name, state } as const]),
      ...(isIntact(pool) ? [] : [{ code: 'full', host, pool: name } as const]),
    ];
  });
}

function witnessFact(world: World, { part: { name: host }, vote }: HostUnit): Fact {
  if (world.hardware.hosts[host]?.power !== 'on') return { code: 'off', host };
  const boot = world.os[host]?.boot;
  if (boot === 'shutting-down') return { code: 'ending', host };
  if (boot !== 'up') return { code: 'starting', host };
  return { code: vote === 'counted' ? 'voteCounts' : 'voteMissing', host };
}

function forecastFact(world: World, vmid: string, guest: string, forecast: Forecast): Fact {
  const back = forecast.get(vmid);
  if (!back) return { code: 'stays', guest };
  return { code: 'returns', guest, host: back.host, inMs: back.atMs - world.kernel.nowMs };
}

/** How long a guest's recovery is still reported. */
const BACK_MS = 600_000;
/** The shortest outage that is reported. Shorter gaps come from live migrations. */
const GAP_MS = 1000;

const isFresh = (world: World, sinceMs: number, untilAtMs: number) =>
  untilAtMs - sinceMs >= GAP_MS && world.kernel.nowMs - untilAtMs < BACK_MS;

function guestFacts(
  world: World,
  units: readonly HostUnit[],
  forecast: Forecast | undefined,
): readonly Fact[] {
  const guests = new Map(units.flatMap((unit) => unit.guests).map(({ name, label }) => [name, label]));
  const obstacles = new Map<string, Obstacle>();
  const facts = [...guests].flatMap(([vmid, guest]): Fact[] => {
    const outage = lastOutage(world, vmid);
    if (!outage) return [];
    if (outage.untilAtMs !== undefined)
      return isFresh(world, outage.sinceMs, outage.untilAtMs) ? [{ code: 'back', guest, outage }] : [];
    if (outage.obstacle) obstacles.set(JSON.stringify(outage.obstacle), outage.obstacle);
    return [
      { code: 'away', guest, outage },
      ...(forecast ? [forecastFact(world, vmid, guest, forecast)] : []),
    ];
  });
  return [...facts, ...[...obstacles.values()].map((obstacle) => ({ code: 'obstacle', obstacle }) as const)];
}

const COPY_FACTS = {
  late: 'copyLate',
  failed: 'copyFailed',
  unreachable: 'copyUnreachable',
  retrying: 'copyRetrying',
  blocked: 'copyBlocked',
  frozen: 'copyFrozen',
  disabled: 'copyDisabled',
} as const;

function copyFacts(units: readonly HostUnit[]): readonly Fact[] {
  return units
    .flatMap(({ copies }) => copies)
    .flatMap((copy): Fact[] => {
      const { state, isLeft } = copy;
      if (isLeft) return [{ code: 'copyLeft', copy }];
      return isBroken(state) || state === 'disabled' ? [{ code: COPY_FACTS[state], copy }] : [];
    });
}

function cephFacts(world: World): readonly Fact[] {
  return Object.values(world.ceph).flatMap((cluster): Fact[] => {
    const state = ioState(cluster);
    if (state !== 'flows') return [{ code: state === 'blocked' ? 'cephBlocked' : 'cephPauses' }];
    const copies = copiesText(world, cluster, 'degraded');
    return copies === undefined ? [] : [{ code: 'cephDegraded', copies }];
  });
}

/** Lists the facts for each host in rack order, then for networks, guests, replicas and Ceph. */
export function factsOf(world: World, rack: Rack, forecast?: Forecast): readonly Fact[] {
  const units = rack.filter(isHostUnit);
  return [
    ...units.flatMap((unit): readonly Fact[] => {
      const { picture, part } = unit;
      // A storage server has no vote to report.
      const isServing = world.hardware.hosts[part.name]?.exports && world.os[part.name]?.boot === 'up';
      if (!picture) return isServing ? [] : [witnessFact(world, unit)];
      return [
        membership(world, picture),
        ...warningFacts(part.name, unit, picture.misses),
        ...linkFacts(world, part.name),
        ...poolFacts(part.name, unit),
      ];
    }),
    ...slowFacts(world),
    ...guestFacts(world, units, forecast),
    ...copyFacts(units),
    ...cephFacts(world),
  ];
}
