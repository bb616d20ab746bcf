/** Builds the healthy cluster that a variant of a guide begins with. */
import { specOf } from '#shell/on-demand.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';
import { labNode } from '#simulator/scenarios/lab-world.ts';
import type { World } from '../exercise/exercise.ts';
import { runFrom } from '../judge/baseline.ts';
import { scriptEntries } from '../script/script.ts';
import { simulationOf } from '../start/simulation.ts';
import type { Start } from '../start/start.ts';
import type { MatrixCluster, Variant } from './schema.ts';

/** Adds a freshly installed node, which has none of the workload's pools. */
function withOutsider(start: Start): Start {
  const spec = specOf(start.cluster);
  const nodes = spec.hosts.filter(({ role }) => role === 'pve');
  const bootMirror = nodes[0]?.bootMirror;
  const outsider = labNode(nodes.length + 1, bootMirror ? { bootMirror } : {});
  const pools = start.workload?.pools?.map((pool) => ({ hosts: nodes.map(({ name }) => name), ...pool }));
  return {
    ...start,
    cluster: { ...spec, hosts: [...spec.hosts, outsider] },
    workload: { ...start.workload, pools },
  };
}

function withSingleLink(spec: ClusterSpec): ClusterSpec {
  if (!spec.cluster) return spec;
  const nodes = spec.cluster.nodes.map((node) => ({ ...node, addresses: { 0: node.addresses[0] ?? '' } }));
  return { ...spec, cluster: { ...spec.cluster, linkNumbers: [0], nodes } };
}

function withDisks(spec: ClusterSpec, { bootMirror, largeDisks }: Variant['layout'] = {}): ClusterSpec {
  const hosts = spec.hosts.map((host) => {
    if (host.role !== 'pve') return host;
    const disks = (host.disks ?? []).map((disk) =>
      largeDisks?.includes(disk.device) ? { ...disk, sizeBytes: 2 * disk.sizeBytes } : disk,
    );
    return { ...(bootMirror && { bootMirror }), ...host, disks };
  });
  return { ...spec, hosts };
}

const worlds = new Map<string, World>();

export function openCluster(
  { setup = '', ...rest }: Omit<MatrixCluster['start'], 'cluster'> & Pick<Start, 'cluster'>,
  { hasOutsider, hasSingleLink, ...disks }: Variant['layout'] = {},
): Simulation<ShellWorld> {
  const linked = hasSingleLink ? withSingleLink(specOf(rest.cluster)) : rest.cluster;
  const cluster = disks.bootMirror || disks.largeDisks ? withDisks(specOf(linked), disks) : linked;
  const plain = { ...rest, cluster, setup: scriptEntries(setup) };
  const start = hasOutsider ? withOutsider(plain) : plain;
  const key = JSON.stringify(start);
  const world = worlds.get(key) ?? simulationOf(start).world;
  worlds.set(key, world);
  return runFrom(world);
}
