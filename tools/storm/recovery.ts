/**
 * The recovery phase of a storm (a randomised fault test): the administrator's commands after the hardware is
 * repaired, and the final health check.
 */
import type { ShellWorld } from '#shell/types.ts';
import { healthChecks } from '#simulator/ceph/health.ts';
import { answeredSpans } from '#simulator/guests/client-reach.ts';
import { findGuest } from '#simulator/guests/config.ts';
import { readManagerStatus } from '#simulator/ha/live/files.ts';
import { resourcesOf } from '#simulator/ha/live/resources.ts';
import { isUnitActive } from '#simulator/os/units.ts';
import { isWritable, processGroupOf } from '#simulator/pmxcfs/cluster-status.ts';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import { GUESTS, type StormCluster, VMID_WITH_DISK } from './cluster.ts';
import { strayNodes } from './excuses.ts';
import { UNITS, WITNESS } from './faults.ts';

/** The node on which cluster-wide commands are run. */
const ADMIN_NODE = 'PMX1';

function unitStartCommands(world: ShellWorld, host: string, units: readonly string[]): string[] {
  return units
    .filter((unit) => !isUnitActive(world, host, unit))
    .map((unit) => `systemctl reset-failed ${unit}; systemctl start ${unit}`);
}

function poolRepairs(world: ShellWorld, node: string): string[] {
  const pool = poolByName(world, node, 'tank');
  if (pool === undefined) return ['zpool import tank'];
  if (pool.isSuspended) return ['zpool clear tank'];
  return pool.content.datasets['tank/ballast'] ? ['zfs destroy tank/ballast'] : [];
}

function nodeRepairs(world: ShellWorld, { nodes, hasCeph, hasDevice }: StormCluster, node: string): string[] {
  const units = [
    ...UNITS,
    ...(hasDevice ? ['corosync-qdevice'] : []),
    ...(hasCeph ? [`ceph-osd@${nodes.indexOf(node)}`] : []),
  ];
  return [...unitStartCommands(world, node, units), ...(hasCeph ? [] : poolRepairs(world, node))];
}

/**
 * Returns the command that moves a guest's configuration to a node with its disk, if HA recovered it to a node
 * without a replica.
 */
function moveConfigCommands(world: ShellWorld, nodes: readonly string[], vmid: string): string[] {
  const holders = nodes.filter(
    (node) => poolByName(world, node, 'tank')?.content.datasets[`tank/vm-${vmid}-disk-0`],
  );
  const owner = findGuest(world, ADMIN_NODE, vmid)?.node ?? '';
  if (vmid !== VMID_WITH_DISK || holders.length === 0 || holders.includes(owner)) return [];
  return [`mv /etc/pve/nodes/${owner}/qemu-server/${vmid}.conf /etc/pve/nodes/${holders[0]}/qemu-server/`];
}

function haRepairs(world: ShellWorld, nodes: readonly string[]): string[] {
  if (!isWritable(world, ADMIN_NODE)) return [];
  const { service_status, node_request } = readManagerStatus(world, ADMIN_NODE);
  const maintenance = nodes
    .filter((node) => node_request?.[node]?.maintenance !== undefined)
    .map((node) => `ha-manager crm-command node-maintenance disable ${node}`);
  const services = resourcesOf(world, ADMIN_NODE).flatMap(({ sid, properties: { state = 'started' } }) => {
    if (service_status[sid]?.state === 'error') return [`ha-manager set ${sid} --state disabled`];
    return state === 'started'
      ? []
      : [...moveConfigCommands(world, nodes, sid.slice(3)), `ha-manager set ${sid} --state started`];
  });
  return [...maintenance, ...services];
}

/**
 * Returns the repair commands that a host needs now. Running services are never restarted, because that would hide a
 * stuck daemon.
 */
export function repairCommands(world: ShellWorld, cluster: StormCluster, host: string): readonly string[] {
  if (host === WITNESS) return unitStartCommands(world, host, ['corosync-qnetd']);
  return [
    ...nodeRepairs(world, cluster, host),
    ...(host === ADMIN_NODE ? haRepairs(world, cluster.nodes) : []),
  ];
}

/** Returns the quorate nodes that still run a guest whose configuration is no longer on that node. */
export function nodesWithOrphanedGuests(world: ShellWorld): readonly string[] {
  const nodes = GUESTS.flatMap((sid) => strayNodes(world, sid.slice(3)));
  return [...new Set(nodes)].filter((node) => isWritable(world, node));
}

function guestProblems(world: ShellWorld, nodes: readonly string[], sid: string): string[] {
  const vmid = sid.slice(3);
  const { state, node } = readManagerStatus(world, ADMIN_NODE).service_status[sid] ?? {};
  const runsOn = nodes.filter((one) => world.guests.running[one]?.[vmid] !== undefined).join(' and ');
  if (state !== 'started' || runsOn !== node)
    return [`${sid} is '${state}' on ${node} and runs on ${runsOn || 'no node'}`];
  const span = answeredSpans(world, vmid).at(-1);
  return span?.host === node && span.untilAtMs === undefined ? [] : [`${sid} does not respond`];
}

/** Lists the remaining problems; empty once the cluster has recovered. */
export function remainingProblems(world: ShellWorld, { nodes }: StormCluster): readonly string[] {
  const disconnectedNodes = nodes.filter(
    (node) => !isWritable(world, node) || processGroupOf(world, node).length < nodes.length,
  );
  if (disconnectedNodes.length > 0)
    return [`membership or quorum is incomplete on ${disconnectedNodes.join(', ')}`];
  const masters = nodes.filter((node) => world.ha.hosts[node]?.crm?.state.status === 'master');
  return [
    ...(masters.length === 1 ? [] : [`${masters.length} masters`]),
    ...GUESTS.flatMap((sid) => guestProblems(world, nodes, sid)),
    ...Object.values(world.ceph).flatMap((ceph) => healthChecks(world, ceph).map(({ summary }) => summary)),
  ];
}
