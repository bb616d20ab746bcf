/** Cached lookups on the manager's service status, which every daemon needs in every round. */
import { memoize } from '../kernel/memoize.ts';
import type { ManagerStatus, Sid } from './types.ts';

type Services = ManagerStatus['service_status'];

interface ServiceIndex {
  /** Node → its services, in plain string order. */
  readonly byNode: ReadonlyMap<string, readonly Sid[]>;
  /** Nodes that have a service in the state `fence`. */
  readonly fenced: ReadonlySet<string>;
}

/** Indexes the services by node. Memoised per status object, which is not mutated once it has been read. */
const indexOf = memoize((services: Services): ServiceIndex => {
  const byNode = new Map<string, Sid[]>();
  const fenced = new Set<string>();
  for (const [sid, { node, state }] of Object.entries(services)) {
    const sids = byNode.get(node);
    if (sids === undefined) byNode.set(node, [sid]);
    else sids.push(sid);
    if (state === 'fence') fenced.add(node);
  }
  for (const sids of byNode.values()) sids.sort();
  return { byNode, fenced };
});

/** Services the manager has on a node, in plain string order. */
export function servicesOn(services: Services, node: string): readonly Sid[] {
  return indexOf(services).byNode.get(node) ?? [];
}

/** Whether this node has a service in the state `fence`. */
export function hasServiceToFence(services: Services, node: string): boolean {
  return indexOf(services).fenced.has(node);
}
