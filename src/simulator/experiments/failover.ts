/**
 * Measures HA failover time. The whole cluster is simulated, the guest's node loses power at a random point in the HA
 * daemons' rounds, and the time is taken until the guest responds again.
 */
import { clusterSubsystems, type World } from '../cluster.ts';
import { downtimes } from '../guests/heartbeat.ts';
import { createEngine } from '../kernel/engine.ts';
import { drawInts } from '../kernel/random.ts';
import type { SimEvent } from '../kernel/types.ts';
import { type ClusterSpec, createWorld } from '../scenario.ts';
import { isEventOfType } from '../story/event-steps.ts';

const VMID = '100';
const SID = `vm:${VMID}`;
/** Warm-up time for the guest to boot and the HA daemons to settle. */
const SETTLED_MS = 240_000;
/** The window in which the fault occurs. It is longer than a round, so that every phase is covered. */
const PHASE_MS = 30_000;
const GIVE_UP_MS = 900_000;

/** Whether the guest's node, which loses power, is the CRM master. */
export type Victim = 'master' | 'other';

/** The milestones of a failover, in virtual milliseconds since the fault. */
export interface FailoverRun {
  readonly seed: number;
  /** The virtual time of the fault itself. */
  readonly faultAtMs: number;
  /** The manager decides to fence the node. */
  readonly fenceMs: number;
  /** The manager holds the node's lock and assigns the guest to another node. */
  readonly recoveryMs: number;
  /** The guest's process has started. */
  readonly startedMs: number;
  /** The guest responds to clients again. */
  readonly answeredMs: number;
  /** The duration of the guest's own boot. */
  readonly bootMs: number;
}

function withGuest(spec: ClusterSpec, node: string): ClusterSpec {
  return {
    ...spec,
    runningForMs: SETTLED_MS,
    pveFiles: {
      ...spec.pveFiles,
      [`nodes/${node}/qemu-server/${VMID}.conf`]: 'memory: 2048\nname: web1\n',
      'ha/resources.cfg': `vm: ${VMID}\n\tstate started\n\n`,
    },
  };
}

/** The node whose CRM is the master; undefined while there is none. */
export function masterOf(world: World): string | undefined {
  return Object.entries(world.ha.hosts).find(([, { crm }]) => crm?.state.status === 'master')?.[0];
}

/** Creates a World in which the guest runs on the master or on another node, as `victim` requires. */
function startWorld(spec: ClusterSpec, seed: number, victim: Victim): { world: World; node: string } {
  const nodes = spec.hosts.filter(({ role }) => role === 'pve').map(({ name }) => name);
  for (const node of nodes) {
    const world = createWorld(withGuest(spec, node), seed);
    if ((masterOf(world) === node) === (victim === 'master')) return { world, node };
  }
  throw new Error(`No node of seed ${seed} is ${victim === 'master' ? 'the master' : 'another node'}.`);
}

/**
 * Draws the random time of the fault. It takes the tenth number, because adjacent seeds produce similar first
 * numbers.
 */
function faultMomentMs({ kernel }: World): number {
  return drawInts(kernel, 'failover.moment', 10, 0, PHASE_MS - 1).at(-1) ?? 0;
}

function reportedAt(events: readonly SimEvent[], matches: (event: SimEvent) => boolean): number {
  return events.find(matches)?.atMs ?? Number.NaN;
}

function isChange(event: SimEvent, to: string): boolean {
  if (!isEventOfType(event, 'ha.report')) return false;
  const { type, facts } = event.data.report;
  return type === 'service-state' && facts.sid === SID && facts.to === to;
}

/**
 * Simulates one failover and returns its timings.
 * @param spec a cluster without guests
 * @throws if the guest is not back within 15 minutes
 */
export function measureFailover(spec: ClusterSpec, seed: number, victim: Victim): FailoverRun {
  const { world, node } = startWorld(spec, seed, victim);
  const engine = createEngine(
    world,
    clusterSubsystems.map((make) => make()),
  );
  engine.runUntil(faultMomentMs(world));
  const faultAtMs = world.kernel.nowMs;
  engine.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: node } });
  const isBack = () => downtimes(world.guests.answering[VMID] ?? []).at(-1)?.untilAtMs !== undefined;
  while (!isBack() && engine.step(faultAtMs + GIVE_UP_MS));
  if (!isBack()) throw new Error(`Seed ${seed}: the guest of ${node} did not come back.`);
  const after = world.events.filter(({ atMs }) => atMs >= faultAtMs);
  const since = (matches: (event: SimEvent) => boolean) => reportedAt(after, matches) - faultAtMs;
  const startedMs = since(({ type }) => type === 'guests.started');
  const answeredMs = world.kernel.nowMs - faultAtMs;
  return {
    seed,
    faultAtMs,
    fenceMs: since((event) => isChange(event, 'fence')),
    recoveryMs: since((event) => isChange(event, 'recovery')),
    startedMs,
    answeredMs,
    bootMs: answeredMs - startedMs,
  };
}
