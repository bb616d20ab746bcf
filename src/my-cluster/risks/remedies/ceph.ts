/**
 * Fixes for the cluster report's Ceph risks. Each adds commands to a plan and applies their effect to its inventory.
 */
import type { Ceph } from '../../inventory.ts';
import { isRead } from '../../topics.ts';
import { DAEMON_MESSAGES } from '../ceph.ts';
import { distinct } from '../finding.ts';
import { type CephPool, COPIES, cephShortageOf } from './ceph-room.ts';
import {
  addCommands,
  changeCluster,
  type Note,
  nameOrPlaceholder,
  namesOf,
  nodesOf,
  onlineNodes,
  onlyWhen,
  type Plan,
  type Remedy,
  sh,
} from './plan.ts';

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

/** systemd refuses to start a daemon that has crashed repeatedly until its failures are reset. */
function restart(unit: string): string[] {
  return [`systemctl reset-failed ${unit}`, `systemctl restart ${unit}`];
}

export const startOsds = forCeph((plan, ceph) => {
  const known = ceph.osds.filter(({ node }) => node !== undefined);
  for (const { id, node, isDown } of known)
    if (isDown) addCommands(plan, node, ...restart(sh`ceph-osd@${id}`));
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
    addCommands(plan, node, ...restart(sh`${`ceph-mon@${nameOrPlaceholder(plan, node)}`}`));
  const monitors = ceph.monitors.map(({ node }) => ({ node }));
  return { monitors, lacksMonitor: undefined, ...withoutMessages(ceph, DAEMON_MESSAGES.monitorDown) };
});

export const addMonitors = forCeph((plan, { monitors, monitorCount = 0, osds }) => {
  // Prefer nodes with an OSD, because they already have Ceph installed.
  const hasOsd = (name: string) => Number(osds.some(({ node }) => node === name));
  const free = onlineNodes(plan)
    .filter((name) => !monitors.some(({ node }) => node === name))
    .sort((one, other) => hasOsd(other) - hasOsd(one));
  // Without their names, a node that looks free may have a monitor.
  if (monitors.length < monitorCount || monitors.length + free.length < MONITORS) return {};
  const added = free.slice(0, MONITORS - monitors.length);
  for (const node of added) onlyWhen(plan, 'monitorsUp', () => addCommands(plan, node, 'pveceph mon create'));
  return { monitors: [...monitors, ...added.map((node) => ({ node }))], monitorCount: MONITORS };
});

function setPool(plan: Plan, { name }: CephPool, setting: string): string {
  return `${sh`ceph osd pool set ${nameOrPlaceholder(plan, name)}`} ${setting}`;
}

function requireTwoCopies(plan: Plan, pools: readonly CephPool[]): void {
  onlyWhen(plan, 'cephClean', () =>
    addCommands(plan, undefined, ...pools.map((pool) => setPool(plan, pool, 'min_size 2'))),
  );
}

/** Returns the affected replicated pools that have room for three copies, and notes why the others have not. */
function poolsWithRoom(plan: Plan, ceph: Ceph): CephPool[] {
  const names = namesOf(plan);
  return ceph.pools.filter((pool) => {
    if (!names.includes(pool.name) || pool.isErasure) return false;
    const shortage: Note | undefined = isRead(plan.fixed.inventory, 'ceph')
      ? cephShortageOf(ceph, pool)
      : { code: 'cephRoomUnknown' };
    if (shortage) plan.notes.push({ ...shortage, name: pool.name });
    return !shortage;
  });
}

export const raiseSize = forCeph((plan, ceph) => {
  const chosen = poolsWithRoom(plan, ceph);
  const lines = chosen.map((pool) => {
    const grow = setPool(plan, pool, `size ${COPIES}`);
    // A new size also resets `min_size`, which would stop I/O until a second copy exists.
    return pool.size === 1 ? `${grow} && ${setPool(plan, pool, 'min_size 1')}` : grow;
  });
  onlyWhen(plan, 'cephClean', () => addCommands(plan, undefined, ...lines));
  requireTwoCopies(plan, chosen);
  return {
    pools: ceph.pools.map((pool) => (chosen.includes(pool) ? { ...pool, size: COPIES, minSize: 2 } : pool)),
  };
});

export const spreadOverHosts = forCeph((plan, ceph) => {
  const chosen = poolsWithRoom(plan, ceph);
  const lines = chosen.flatMap((pool) => {
    const rule = pool.class ? `by-host-${pool.class}` : 'by-host';
    const create = sh`ceph osd crush rule create-replicated ${rule} default host`;
    return [
      pool.class ? create + sh` ${nameOrPlaceholder(plan, pool.class)}` : create,
      setPool(plan, pool, sh`crush_rule ${rule}`),
    ];
  });
  onlyWhen(plan, 'cephClean', () =>
    onlyWhen(plan, 'oneRoot', () => addCommands(plan, undefined, ...distinct(lines))),
  );
  return { pools: ceph.pools.map((pool) => (chosen.includes(pool) ? { ...pool, domain: 'host' } : pool)) };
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
  const affected = pools.filter((pool) => names.includes(pool.name) && !pool.isErasure);
  for (const { name, size } of affected) if (size < COPIES) plan.notes.push({ code: 'cephSizeFirst', name });
  const chosen = affected.filter((pool) => pool.size >= COPIES && hostsOf(pool.class) >= COPIES);
  requireTwoCopies(plan, chosen);
  return { pools: pools.map((pool) => (chosen.includes(pool) ? { ...pool, minSize: 2 } : pool)) };
});
