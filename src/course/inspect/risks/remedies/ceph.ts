/** Fixes for Ceph. */
import type { Ceph } from '../../inventory.ts';
import { DAEMON_MESSAGES } from '../ceph.ts';
import { distinct } from '../finding.ts';
import { change, namesOf, nodesOf, onlineNodes, type Plan, type Remedy, realName, run, sh } from './plan.ts';

const SIZE = 3;
const MONITORS = 3;

function forCeph(mend: (plan: Plan, ceph: Ceph) => Partial<Ceph>): Remedy {
  return (plan) => {
    const { ceph } = plan.fixed.inventory;
    if (ceph) change(plan, { ceph: { ...ceph, ...mend(plan, ceph) } });
  };
}

function withoutMessages({ messages, health }: Ceph, pattern: RegExp): Partial<Ceph> {
  const left = messages.filter((message) => !pattern.test(message));
  return { messages: left, health: health && left.length === 0 ? 'OK' : health };
}

export const startOsds = forCeph((plan, ceph) => {
  for (const { id, node, isDown, isOut } of ceph.osds) {
    if (node !== undefined && isDown) run(plan, node, sh`systemctl restart ceph-osd@${id}`);
    if (node !== undefined && isOut) run(plan, node, sh`ceph osd in ${id}`);
  }
  run(plan, undefined, 'ceph osd tree');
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
    run(plan, node, sh`systemctl restart ${`ceph-mon@${realName(plan, node)}`}`);
  const monitors = ceph.monitors.map(({ node }) => ({ node }));
  return { monitors, ...withoutMessages(ceph, DAEMON_MESSAGES.monitorDown) };
});

export const addMonitors = forCeph((plan, { monitors }) => {
  const free = onlineNodes(plan).filter((name) => !monitors.some(({ node }) => node === name));
  if (monitors.length + free.length < MONITORS) return {};
  const added = free.slice(0, MONITORS - monitors.length);
  for (const node of added) run(plan, node, 'pveceph mon create');
  return { monitors: [...monitors, ...added.map((node) => ({ node }))] };
});

/** Three copies need OSDs on three nodes. */
export const raiseCopies = forCeph((plan, { pools, osds }) => {
  const hosts = distinct(osds.map(({ node }) => node)).length || plan.fixed.inventory.nodes.length;
  if (hosts < SIZE) return {};
  const names = namesOf(plan);
  return {
    pools: pools.map((pool) => {
      if (!names.includes(pool.name)) return pool;
      const size = Math.max(SIZE, pool.size);
      run(plan, undefined, sh`pveceph pool set ${realName(plan, pool.name)} --size ${size} --min_size 2`);
      return { ...pool, size, minSize: 2 };
    }),
  };
});

export const spreadOverHosts = forCeph((plan, { pools }) => {
  const names = namesOf(plan);
  return { pools: pools.map((pool) => (names.includes(pool.name) ? { ...pool, domain: 'host' } : pool)) };
});
