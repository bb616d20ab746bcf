/**
 * Fixes for the cluster report's Ceph risks. Each adds commands to a plan and applies their effect to its inventory.
 */
import type { Ceph } from '../../inventory.ts';
import { DAEMON_MESSAGES } from '../ceph.ts';
import { distinct } from '../finding.ts';
import {
  addCommands,
  changeCluster,
  nameOrPlaceholder,
  namesOf,
  nodesOf,
  onlineNodes,
  onlyWhen,
  type Plan,
  type Remedy,
  sh,
} from './plan.ts';

const SIZE = 3;
const MONITORS = 3;

function forCeph(repair: (plan: Plan, ceph: Ceph) => Partial<Ceph>): Remedy {
  return (plan) => {
    const { ceph } = plan.fixed.inventory;
    if (ceph) changeCluster(plan, { ceph: { ...ceph, ...repair(plan, ceph) } });
  };
}

function withoutMessages({ messages, health }: Ceph, pattern: RegExp): Partial<Ceph> {
  const left = messages.filter((message) => !pattern.test(message));
  return { messages: left, health: health && left.length === 0 ? 'OK' : health };
}

export const startOsds = forCeph((plan, ceph) => {
  const known = ceph.osds.filter(({ node }) => node !== undefined);
  for (const { id, node, isDown } of known)
    if (isDown) addCommands(plan, node, sh`systemctl restart ceph-osd@${id}`);
  addCommands(plan, undefined, 'ceph osd tree');
  onlyWhen(plan, 'osdUp', () => {
    for (const { id, isOut } of known) if (isOut) addCommands(plan, undefined, sh`ceph osd in ${id}`);
  });
  const osds = ceph.osds.map((osd) => ({ ...osd, isDown: undefined, isOut: undefined }));
  return {
    osds,
    isDegraded: undefined,
    isInactive: undefined,
    ...withoutMessages(ceph, DAEMON_MESSAGES.osdDown),
  };
});

export const startMonitors = forCeph((plan, ceph) => {
  for (const node of nodesOf(plan))
    addCommands(plan, node, sh`systemctl restart ${`ceph-mon@${nameOrPlaceholder(plan, node)}`}`);
  const monitors = ceph.monitors.map(({ node }) => ({ node }));
  return { monitors, ...withoutMessages(ceph, DAEMON_MESSAGES.monitorDown) };
});

export const addMonitors = forCeph((plan, { monitors, osds }) => {
  // Prefer nodes with an OSD, because they already have Ceph installed.
  const hasOsd = (name: string) => Number(osds.some(({ node }) => node === name));
  const free = onlineNodes(plan)
    .filter((name) => !monitors.some(({ node }) => node === name))
    .sort((one, other) => hasOsd(other) - hasOsd(one));
  if (monitors.length + free.length < MONITORS) return {};
  const added = free.slice(0, MONITORS - monitors.length);
  for (const node of added) onlyWhen(plan, 'monitorsUp', () => addCommands(plan, node, 'pveceph mon create'));
  return { monitors: [...monitors, ...added.map((node) => ({ node }))] };
});

/**
 * Sets `min_size` to 2 on the affected replicated pools. Skips pools with OSDs on fewer than three nodes: they cannot
 * hold three copies, and I/O stops below `min_size` copies.
 */
export const raiseMinSize = forCeph((plan, { pools, osds }) => {
  const names = namesOf(plan);
  const hostsOf = (wanted?: string) => {
    if (osds.every(({ node }) => node === undefined)) return plan.fixed.inventory.nodes.length;
    const usable = osds.filter((osd) => !wanted || (osd.class ?? wanted) === wanted);
    return distinct(usable.map(({ node }) => node)).length;
  };
  const chosen = pools.filter(
    (pool) => names.includes(pool.name) && !pool.isErasure && hostsOf(pool.class) >= SIZE,
  );
  onlyWhen(plan, 'cephClean', () =>
    addCommands(
      plan,
      undefined,
      ...chosen.map(({ name }) => sh`ceph osd pool set ${nameOrPlaceholder(plan, name)} min_size 2`),
    ),
  );
  return { pools: pools.map((pool) => (chosen.includes(pool) ? { ...pool, minSize: 2 } : pool)) };
});
