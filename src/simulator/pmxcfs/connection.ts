/**
 * The state of an SSH connection between two nodes. It breaks if the target reboots or stays unreachable for too
 * long.
 */

import { canReachAddress } from '../hardware/reachability.ts';
import type { OsWorld } from '../os/types.ts';
import { canReachNode } from './host-address.ts';
import type { PmxcfsWorld } from './types.ts';

/** Linux drops an unresponsive connection after this long (`tcp_retries2`, tcp(7)). */
const SILENCE_MS = 924_000;

export interface Connection {
  readonly target: string;
  /** The target's boot count when the connection was opened. */
  readonly targetBoot: number;
  /** The target's address in a dedicated network; absent when its usual address is used. */
  readonly dedicatedAddress?: string;
}

/**
 * `silent`: the target is unreachable, but the connection has not timed out. `lost`: it has timed out, or the target
 * has rebooted.
 */
export type ConnectionState = 'open' | 'silent' | 'lost';

export function connectTo(world: OsWorld, target: string): Connection {
  return { target, targetBoot: world.os[target]?.bootCount ?? 0 };
}

/** The current state of a connection. `lastTrafficAtMs` is the virtual time at which data last got through. */
export function connectionState(
  world: PmxcfsWorld,
  host: string,
  { target, targetBoot, dedicatedAddress }: Connection,
  lastTrafficAtMs: number,
): ConnectionState {
  const isReachable =
    dedicatedAddress === undefined
      ? canReachNode(world, host, target)
      : world.os[target]?.boot === 'up' && canReachAddress(world, host, dedicatedAddress);
  if (!isReachable) {
    return world.kernel.nowMs - lastTrafficAtMs >= SILENCE_MS ? 'lost' : 'silent';
  }
  return world.os[target]?.bootCount === targetBoot ? 'open' : 'lost';
}
