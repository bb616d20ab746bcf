/**
 * Simulates the real test cluster on which the Ceph recordings were made. "Lab" here means that cluster, not a course
 * lab. Each monitor has a separate host, so that it can fail alone.
 */
import { programs } from '#shell/programs/index.ts';
import { emptyShellState, shellSubsystem } from '#shell/session/subsystem.ts';
import type { ShellWorld } from '#shell/types.ts';
import { isStalled } from '#simulator/ceph/clients.ts';
import { monitorsAnswer } from '#simulator/ceph/reach.ts';
import { clusterSubsystems } from '#simulator/cluster.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import { type ClusterSpec, createWorld } from '#simulator/scenario.ts';
import { cephPackages, labCeph } from '#simulator/scenarios/lab-ceph.ts';
import { LAB, labCluster, labNode } from '#simulator/scenarios/lab-world.ts';

export const CLIENT_HOST = 'PMX1';
const POOL = 'vm_nvme';
const MONITOR_PREFIX = 'mon-';
/** The network interface on Ceph's network. */
const NIC = 'eno3';
const NODE_NUMBERS = [1, 2, 3];

export interface CephLayout {
  readonly osdsPerHost: number;
  readonly objects: number;
  readonly writtenObjectsPerSecond: number;
}

function specOf({ osdsPerHost, ...contents }: CephLayout): ClusterSpec {
  const nodes = NODE_NUMBERS.map((n) => labNode(n, { packages: cephPackages('7.3') }));
  const monitors = NODE_NUMBERS.map((n) =>
    labNode(n + NODE_NUMBERS.length, { name: `${MONITOR_PREFIX}PMX${n}` }),
  );
  const disks = Array.from({ length: osdsPerHost }, (_, at) =>
    nodes.flatMap(({ name, disks: nodeDisks = [] }) =>
      nodeDisks[at] ? { ...nodeDisks[at], host: name } : [],
    ),
  ).flat();
  const rule = { size: 3, minSize: 2, pgCount: 32, application: 'rbd', autoscale: 'off' } as const;
  return {
    name: 'recorded-ceph',
    ...LAB,
    hosts: [...nodes, ...monitors],
    cluster: labCluster(nodes.length),
    ceph: {
      ...labCeph(monitors, {}),
      metadataServers: [],
      fileSystems: [],
      disks: disks.map(({ host, device, sizeBytes }) => ({ host, device, sizeBytes })),
      pools: [{ name: POOL, ...rule, ...contents, storedBytes: contents.objects * 2 ** 22 }],
    },
  };
}

export type CephLab = ReturnType<typeof createCephLab>;

export function createCephLab(layout: CephLayout) {
  const spec = specOf(layout);
  const world: ShellWorld = Object.assign(createWorld(spec, 1), emptyShellState());
  const engine = createEngine<ShellWorld>(world, [
    ...clusterSubsystems.map((make) => make()),
    shellSubsystem(programs),
  ]);
  const [cluster] = Object.values(world.ceph);
  if (cluster === undefined) throw new Error('The lab has no Ceph cluster.');
  cluster.managers = [CLIENT_HOST];
  const wait = (ms: number) => engine.runUntil(world.kernel.nowMs + ms);

  /** Runs a command on a host. Returns its output, or undefined if it timed out and was interrupted. */
  function type(host: string, text: string, timeoutMs = 10_000): string | undefined {
    engine.apply({ kind: 'shell.open', session: host, host });
    const [from, endMs] = [world.output.length, world.kernel.nowMs + timeoutMs];
    const isBusy = () => world.shell.sessions[host]?.mode === 'busy';
    engine.apply({ kind: 'shell.line', session: host, text });
    while (isBusy() && engine.step(endMs));
    if (isBusy()) {
      engine.apply({ kind: 'shell.key', session: host, key: 'ctrl-c' });
      return undefined;
    }
    const printed = world.output
      .slice(from)
      .filter(({ stream }) => stream === 'stdout' || stream === 'stderr');
    return printed.map((chunk) => chunk.text.replaceAll(MONITOR_PREFIX, '')).join('');
  }

  /** The host of a daemon such as `mon.PMX1` or `osd.0`. */
  function hostOf(daemon: string): string {
    const [kind, name] = daemon.split('.');
    if (kind === 'mon') return `${MONITOR_PREFIX}${name}`;
    const osd = cluster?.osds.find(({ id }) => `${id}` === name);
    if (osd === undefined) throw new Error(`There is no daemon ${daemon}.`);
    return osd.host;
  }

  return {
    world,
    cluster,
    wait,
    type,
    hostOf,
    /** Unplugs or reconnects the Ceph network cable of a daemon's host. */
    setCable: (daemon: string, kind: 'plug' | 'unplug') =>
      engine.apply({ kind: 'hardware.fault', fault: { kind, host: hostOf(daemon), nic: NIC } }),
    /** The first disk of a host that no OSD uses. */
    freeDisk: (host: string) =>
      spec.hosts
        .find(({ name }) => name === host)
        ?.disks?.find(({ device }) => !cluster.osds.some((osd) => osd.host === host && osd.device === device))
        ?.device,
    /** Whether a client that connects now is served within the timeout. */
    servesNewClient(timeoutMs: number): boolean {
      const endMs = world.kernel.nowMs + timeoutMs;
      const isServed = () =>
        monitorsAnswer(world, cluster, CLIENT_HOST) && !isStalled(world, cluster, CLIENT_HOST, POOL);
      while (!isServed() && engine.step(endMs));
      return isServed();
    },
  };
}
