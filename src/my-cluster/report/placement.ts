/** Determines the node on which HA recovers each guest, using the simulator's HA rules and scheduler. */
import { affineNodes, chooseNode, nodesToAvoid } from '#simulator/ha/placement/choose.ts';
import { countServices } from '#simulator/ha/placement/costs.ts';
import { compileRules } from '#simulator/ha/rules/compile.ts';
import type { CompiledRules, NodeAffinityRule, Rule } from '#simulator/ha/rules/types.ts';
import type { ServiceStatus, Sid } from '#simulator/ha/types.ts';
import type { Guest, Inventory } from '../inventory.ts';

export interface Placement {
  /** The node that HA picks; absent if the rules allow none. */
  readonly target?: string;
  /** The node that HA tries next if the guest does not start on the target. */
  readonly fallback?: string;
  /** The nodes that HA may pick when the load is different. */
  readonly candidates: readonly string[];
}

const sidOf = ({ type, id }: Guest): Sid => `${type}:${id}`;

export function compiledRules({ guests, nodes, affinities = [] }: Inventory): CompiledRules {
  const managed = new Map(guests.filter(({ isHa }) => isHa).map((guest) => [guest.id, guest]));
  const nodeRules = new Map<string, NodeAffinityRule>();
  for (const guest of managed.values()) {
    if (!guest.rule) continue;
    const id = JSON.stringify(guest.rule);
    nodeRules.set(id, {
      type: 'node-affinity',
      id,
      resources: [...(nodeRules.get(id)?.resources ?? []), sidOf(guest)],
      nodes: Object.fromEntries(guest.rule.nodes.map(({ name, priority }) => [name, priority])),
      isStrict: guest.rule.isStrict ?? false,
      isDisabled: false,
    });
  }
  const resourceRules = affinities.map(
    ({ id, isApart, guests: ids }): Rule => ({
      type: 'resource-affinity',
      id,
      affinity: isApart ? 'negative' : 'positive',
      resources: ids.flatMap((each) => managed.get(each) ?? []).map(sidOf),
      isDisabled: false,
    }),
  );
  const names = nodes.map(({ name }) => name);
  return compileRules([...nodeRules.values(), ...resourceRules], names).compiled;
}

function statusOf({ node, haState, isStopped }: Guest): ServiceStatus {
  return { node, uid: '', state: isStopped && haState !== 'error' ? 'stopped' : 'started' };
}

function isRecovered({ haState }: Guest): boolean {
  return haState !== 'disabled' && haState !== 'error' && haState !== 'freeze' && haState !== 'queued';
}

/** Returns a placement for each HA resource of the lost nodes, in the order in which the HA manager recovers them. */
export function placeGuests(
  guests: readonly Guest[],
  rules: CompiledRules,
  lostNodes: ReadonlySet<string>,
  onlineNodes: readonly string[],
): Map<Guest, Placement> {
  const managed = guests.filter(({ isHa }) => isHa);
  const lost = managed.filter((guest) => lostNodes.has(guest.node) && isRecovered(guest));
  const services = Object.fromEntries(managed.map((guest) => [sidOf(guest), statusOf(guest)]));
  const counts = countServices(services, onlineNodes);
  const view = { onlineNodes, services, rules, costs: () => counts };
  const placements = new Map<Guest, Placement>();
  for (const guest of lost.sort((one, other) => (sidOf(one) < sidOf(other) ? -1 : 1))) {
    const sid = sidOf(guest);
    const avoided = nodesToAvoid(view, sid);
    const candidates = affineNodes(view, sid).preferred.filter((node) => !avoided.has(node));
    const target = chooseNode(view, {
      sid,
      status: statusOf(guest),
      hasFailback: true,
      preference: 'best-score',
    });
    if (target === undefined) {
      placements.set(guest, { candidates });
      continue;
    }
    const status: ServiceStatus = { node: target, uid: '', state: 'started', failed_nodes: [target] };
    services[sid] = status;
    counts.set(target, (counts.get(target) ?? 0) + 1);
    const fallback = chooseNode(view, { sid, status, hasFailback: true, preference: 'try-next' });
    placements.set(guest, { target, fallback, candidates });
  }
  return placements;
}
