/**
 * Benchmarks the simulated HA stack in Node.js: replaying recorded test cases of the HA manager, failovers, and whole
 * clusters with guests.
 */
import { clusterSubsystems, type World } from '../../src/simulator/cluster.ts';
import { type FailoverRun, measureFailover, type Victim } from '../../src/simulator/experiments/failover.ts';
import { createEngine } from '../../src/simulator/kernel/engine.ts';
import { type ClusterSpec, createWorld } from '../../src/simulator/scenario.ts';
import { LAB, labCluster, labNode } from '../../src/simulator/scenarios/lab-world.ts';
import { presets } from '../../src/simulator/scenarios/presets.ts';
import { runCase } from '../conformance/ha/run.ts';
import { loadRecordings } from '../conformance/load.ts';
import { measureCpuMs, quantile } from './measure.ts';

const CASES = 'tests/recordings/ha-generated';
const HOUR_MS = 3_600_000;
const SETTLED_MS = 240_000;
const FAILOVERS = 200;
/** Cluster sizes as [nodes, guests]. */
const CLUSTERS = [
  [2, 60],
  [4, 125],
  [8, 250],
  [16, 500],
  [32, 1000],
] as const;

interface Spread {
  readonly min: number;
  readonly median: number;
  readonly max: number;
}

export interface HaSpeed {
  /** The number of recorded HA manager test cases replayed per second of CPU time. */
  readonly casesPerSecond: number;
  /**
   * One guest's failover time in a three-node cluster, in simulated milliseconds from its node's power loss until it
   * starts and until it responds. Keyed by whether that node was the HA master.
   */
  readonly failoverMs: Readonly<Record<Victim, Record<'startedMs' | 'answeredMs', Spread>>>;
  /** By node count: CPU seconds for one fault-free hour with guests on every node, and for the boot before it. */
  readonly clusters: Readonly<Record<number, { guests: number; hourSeconds: number; bootSeconds: number }>>;
}

function casesPerSecond(): number {
  const cases = loadRecordings(CASES).flatMap((one) => (one.family === 'ha' ? [one.recording.files] : []));
  const ms = measureCpuMs(() => {
    for (const files of cases) runCase(files);
  });
  return (cases.length * 1000) / ms;
}

function spread(values: readonly number[]): Spread {
  return { min: Math.min(...values), median: quantile(values, 0.5), max: Math.max(...values) };
}

function failovers(victim: Victim): Record<'startedMs' | 'answeredMs', Spread> {
  const runs = Array.from(
    { length: FAILOVERS },
    (_, at): FailoverRun => measureFailover(presets.trio, at + 1, victim),
  );
  return {
    startedMs: spread(runs.map(({ startedMs }) => startedMs)),
    answeredMs: spread(runs.map(({ answeredMs }) => answeredMs)),
  };
}

function withGuests(nodes: number, guests: number): ClusterSpec {
  const vmids = Array.from({ length: guests }, (_, at) => 100 + at);
  const files = vmids.map((vmid) => [
    `nodes/PMX${1 + (vmid % nodes)}/qemu-server/${vmid}.conf`,
    `memory: 512\nname: guest${vmid}\n`,
  ]);
  const resources = vmids.map((vmid) => `vm: ${vmid}\n\tstate started\n\n`).join('');
  return {
    name: `bench-${nodes}-nodes`,
    ...LAB,
    hosts: Array.from({ length: nodes }, (_, at) => labNode(at + 1)),
    cluster: labCluster(nodes),
    pveFiles: { ...Object.fromEntries(files), 'ha/resources.cfg': resources },
    runningForMs: SETTLED_MS,
  };
}

function clusterSeconds(nodes: number, guests: number) {
  const spec = withGuests(nodes, guests);
  const worlds: World[] = [];
  const bootMs = measureCpuMs(() => worlds.push(createWorld(spec, 1)));
  const [world = createWorld(spec, 1)] = worlds;
  const engine = createEngine(
    world,
    clusterSubsystems.map((make) => make()),
  );
  const hourMs = measureCpuMs(() => engine.runUntil(HOUR_MS));
  return { guests, hourSeconds: hourMs / 1000, bootSeconds: bootMs / 1000 };
}

/** Runs all HA benchmarks, which takes a minute or two. */
export function measureHa(): HaSpeed {
  return {
    casesPerSecond: casesPerSecond(),
    failoverMs: { other: failovers('other'), master: failovers('master') },
    clusters: Object.fromEntries(CLUSTERS.map(([nodes, guests]) => [nodes, clusterSeconds(nodes, guests)])),
  };
}
