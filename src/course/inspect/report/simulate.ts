/** Computes the failure report: builds the simulated copy once, and lets each failure hit a clone of it. */
import { shellDefinition } from '../../../shell/simulation.ts';
import type { ShellWorld } from '../../../shell/types.ts';
import { masterOf } from '../../../simulator/experiments/failover.ts';
import { answeredSpans } from '../../../simulator/guests/client-reach.ts';
import type { Engine } from '../../../simulator/kernel/engine.ts';
import { cloneWorld } from '../../../simulator/kernel/simulation.ts';
import { isQuorate } from '../../../simulator/quorum/views.ts';
import { poolStateOf } from '../../exercise/facts/pools.ts';
import { buildStart } from '../../start/build.ts';
import { enliven } from '../../worlds/start.ts';
import type { Cluster, Guest } from '../inventory.ts';
import { standIns } from '../twin/guests.ts';
import { twinStart } from '../twin/start.ts';
import { type Failure, failuresOf } from './failures.ts';
import { type Outcome, outcomeOf } from './outcome.ts';

export interface Result {
  /** Nodes that are on but have no quorum in the end. */
  readonly withoutQuorum: readonly string[];
  readonly hasQuorum: boolean;
  /** Nodes that their watchdog has reset. */
  readonly fenced: readonly string[];
  readonly wasMaster: boolean;
  readonly pools: readonly { readonly name: string; readonly state: string }[];
  readonly guests: readonly { readonly id: number; readonly outcome: Outcome }[];
}

export interface Row {
  readonly failure: Failure;
  /** Absent if the failure is not simulated, because of bonds. */
  readonly result?: Result;
}

export type ReportPart =
  | { readonly kind: 'building'; readonly progress: number }
  | { readonly kind: 'built'; readonly rows: number; readonly startMs: number }
  | { readonly kind: 'row'; readonly row: Row }
  | { readonly kind: 'error'; readonly message: string };

const STEP_MS = 15_000;
/** Longer than a watchdog needs after the largest cluster has noticed a loss of quorum. */
const FENCING_MS = 150_000;
/** Longer than a failover from the HA master's node, without the guest's boot. */
const PATIENCE_MS = 330_000;
const PROGRESS_STEP = 0.05;

function countDown(world: ShellWorld, guests: readonly Guest[]): number {
  return guests.filter(({ id }) => {
    const last = answeredSpans(world, String(id)).at(-1);
    return !last || last.untilAtMs !== undefined;
  }).length;
}

/** Runs until all guests are back, or until none has come or gone for a while. */
function settle(
  engine: Engine<ShellWorld>,
  { assumptions }: Cluster,
  guests: readonly Guest[],
  minimumMs: number,
): void {
  const { world } = engine;
  const sinceMs = world.kernel.nowMs;
  let [down, changedMs] = [0, sinceMs];
  do {
    engine.runUntil(world.kernel.nowMs + STEP_MS);
    const now = countDown(world, guests);
    if (now !== down) [down, changedMs] = [now, world.kernel.nowMs];
  } while (
    world.kernel.nowMs < sinceMs + minimumMs ||
    (down > 0 &&
      world.kernel.nowMs <
        Math.min(changedMs + PATIENCE_MS + assumptions.bootSeconds * 1000, sinceMs + 10 * PATIENCE_MS))
  );
}

/** The World after the failure has run its course. */
function playFailure(base: ShellWorld, cluster: Cluster, { kind, faults }: Failure): ShellWorld {
  const engine = enliven(cloneWorld(base, ['events', 'output']));
  for (const fault of faults) engine.apply({ kind: 'hardware.fault', fault });
  const guests = [...new Set(standIns(cluster.inventory.guests).values())].filter(
    (guest) => guest !== undefined,
  );
  settle(
    engine,
    cluster,
    guests,
    kind === 'disk' ? STEP_MS : FENCING_MS + 2 * (cluster.inventory.tokenMs ?? 0),
  );
  return engine.world;
}

function resultOf(base: ShellWorld, cluster: Cluster, failure: Failure): Result {
  const world = playFailure(base, cluster, failure);
  const running = cluster.inventory.nodes
    .map(({ name }) => name)
    .filter((name) => world.hardware.hosts[name]?.power === 'on');
  const resets = world.events.slice(base.events.length).filter(({ type }) => type === 'ha.watchdog-expired');
  const pools = (failure.pools ?? []).map((name) => ({
    name,
    state: poolStateOf(world, failure.node ?? '', name) ?? 'UNAVAIL',
  }));
  const lostPools = pools
    .filter(({ state }) => state !== 'ONLINE' && state !== 'DEGRADED')
    .map(({ name }) => name);
  const aftermath = { cluster, failure, world, sinceMs: base.kernel.nowMs, lostPools };
  return {
    withoutQuorum: running.filter((name) => !isQuorate(world, name)),
    hasQuorum: running.some((name) => isQuorate(world, name)),
    fenced: running.filter((name) => resets.some(({ host }) => host === name)),
    wasMaster: failure.kind === 'node' && masterOf(base) === failure.node,
    pools,
    guests: [...standIns(cluster.inventory.guests)].map(([guest, standIn]) => ({
      id: guest.id,
      outcome: outcomeOf(aftermath, guest, standIn),
    })),
  };
}

function* build(cluster: Cluster): Generator<ReportPart, ShellWorld> {
  const task = buildStart(twinStart(cluster), { define: shellDefinition });
  for (let reported = 0; ; ) {
    const step = task.next();
    if (step.done) return step.value.world;
    if (typeof step.value !== 'number' || step.value < reported + PROGRESS_STEP) continue;
    reported = step.value;
    yield { kind: 'building', progress: reported };
  }
}

/** Yields progress, then one row per failure. Never throws. */
export function* simulateFailures(cluster: Cluster): Generator<ReportPart> {
  try {
    const base = yield* build(cluster);
    const failures = failuresOf(cluster);
    yield { kind: 'built', rows: failures.length, startMs: base.kernel.nowMs };
    for (const failure of failures) {
      const isBonded = cluster.assumptions.hasBonds && /cable|switch/i.test(failure.kind);
      yield {
        kind: 'row',
        row: { failure, result: isBonded ? undefined : resultOf(base, cluster, failure) },
      };
    }
  } catch (error) {
    yield { kind: 'error', message: error instanceof Error ? error.message : String(error) };
  }
}
