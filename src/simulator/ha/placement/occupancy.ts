/** Determines the nodes on which a service counts as using resources (ha-manager.md, section 8.1). */
import type { ServiceState, ServiceStatus } from '../types.ts';

/** The states in which a service occupies its current node. */
const ON_NODE: ReadonlySet<ServiceState> = new Set([
  'started',
  'request_stop',
  'fence',
  'freeze',
  'error',
  'recovery',
  'migrate',
  'relocate',
] satisfies ServiceState[]);
/** The states in which a service occupies its target node. */
const ON_TARGET: ReadonlySet<ServiceState> = new Set([
  'migrate',
  'relocate',
  'request_start_balance',
] satisfies ServiceState[]);

export interface Occupancy {
  readonly node?: string;
  readonly target?: string;
}

/** The online nodes that a service occupies. */
export function occupancy(status: ServiceStatus, isOnline: (node: string) => boolean): Occupancy {
  const { state, node, target } = status;
  return {
    node: ON_NODE.has(state) && isOnline(node) ? node : undefined,
    target: ON_TARGET.has(state) && target !== undefined && isOnline(target) ? target : undefined,
  };
}

/** The result of `occupancy` as a list of node names. */
export function occupiedNodes(status: ServiceStatus, isOnline: (node: string) => boolean): string[] {
  const { node, target } = occupancy(status, isOnline);
  return [node, target].filter((name) => name !== undefined);
}
