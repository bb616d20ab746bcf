/**
 * Simulates years of random failures. Each episode, from the first failure until everything is repaired, runs on a
 * fresh copy of the cluster with its own start time. Only idle time is skipped: once a cluster has settled after a
 * failure or a repair, nothing changes until the next one.
 */
import { yearHours } from '#availability/downtime.ts';
import type { ShellWorld } from '#shell/types.ts';
import { clientView, downtimeMs } from '#simulator/experiments/client-view.ts';
import { isAnswering } from '#simulator/guests/heartbeat.ts';
import type { Engine } from '#simulator/kernel/engine.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';
import type { Architecture } from './architectures.ts';
import { CLUSTERS } from './clusters.ts';
import { drawFailures, episodesOf, type FailureRates, type HostOutage } from './random-faults.ts';
import { buildWorld, createShellEngine, GUEST } from './start.ts';

const HOUR_MS = 3_600_000;

/**
 * Time for the cluster to settle. A failover with a new CRM master, or a boot with stale locks, takes less than six
 * minutes.
 */
const SETTLE_MS = 360_000;
/**
 * Time simulated after the last repair. A repaired node is back within a minute. If its files are newer than those
 * the other node has used meanwhile, the other node resets itself after a second minute. A guest that still answers
 * by then stays up.
 */
const AFTER_REPAIR_MS = 180_000;
/** Number of cluster variants. They differ in the CRM master and in the timing of the daemons' rounds. */
const SEEDS = 6;
/** Number of points between two replications at which an episode can start. */
const START_TIMES = 10;
const START_INTERVAL_MS = 30_000;
/** Successive episodes cycle through all 60 initial states, because 7 and 60 are coprime. */
const STRIDE = 7;

/** Returns a healthy cluster for each seed and each start time of an episode. */
function healthyClusters(architecture: Architecture, spec: ClusterSpec): readonly ShellWorld[] {
  return Array.from({ length: SEEDS }, (_, index) => {
    const engine = createShellEngine(buildWorld(architecture, index + 1, spec));
    return Array.from({ length: START_TIMES }, () => {
      engine.runUntil(engine.world.kernel.nowMs + START_INTERVAL_MS);
      return copyOf(engine.world);
    });
  }).flat();
}

const copyOf = (world: ShellWorld) => cloneWorld(world, ['events', 'output']);

/** A host stays off until the last failure that affects it has ended. */
function isStillBroken(host: string, atHours: number, episode: readonly HostOutage[]): boolean {
  return episode.some(
    ({ hosts, fromHours, untilHours }) => hosts.includes(host) && fromHours < atHours && atHours < untilHours,
  );
}

function changePower(
  engine: Engine<ShellWorld>,
  hosts: readonly string[],
  kind: 'power-on' | 'power-off',
): void {
  for (const host of hosts) engine.apply({ kind: 'hardware.fault', fault: { kind, host } });
}

interface PowerChange {
  readonly atHours: number;
  readonly act: () => void;
}

/** Returns the power cuts and repairs of an episode in chronological order. */
function powerChangesOf(engine: Engine<ShellWorld>, episode: readonly HostOutage[]): readonly PowerChange[] {
  return episode
    .flatMap(({ hosts, fromHours, untilHours }): PowerChange[] => [
      { atHours: fromHours, act: () => changePower(engine, hosts, 'power-off') },
      {
        atHours: untilHours,
        act: () => {
          const repaired = hosts.filter((host) => !isStillBroken(host, untilHours, episode));
          changePower(engine, repaired, 'power-on');
        },
      },
    ])
    .sort((a, b) => a.atHours - b.atHours);
}

/**
 * Returns the guest's downtime in an episode, in hours. Mutates the World. Simulates up to `settleMs` after each
 * failure and repair. After the last repair, `wholeMs` is enough if the guest answers.
 */
export function playEpisode(
  world: ShellWorld,
  episode: readonly HostOutage[],
  { settleMs, wholeMs } = { settleMs: SETTLE_MS, wholeMs: AFTER_REPAIR_MS },
): number {
  const engine = createShellEngine(world);
  const pass = (ms: number) => engine.runUntil(world.kernel.nowMs + ms);
  const startMs = world.kernel.nowMs;
  const changes = powerChangesOf(engine, episode);
  let waitedMs = 0;
  for (const [index, { atHours, act }] of changes.entries()) {
    act();
    const next = changes[index + 1];
    const gapMs = next ? (next.atHours - atHours) * HOUR_MS : wholeMs;
    pass(Math.min(gapMs, settleMs));
    if (next && !isAnswering(world.guests, GUEST)) waitedMs += Math.max(0, gapMs - settleMs);
  }
  if (!isAnswering(world.guests, GUEST)) pass(settleMs);
  const client = clientView(world, GUEST, { sinceMs: startMs, untilMs: world.kernel.nowMs });
  return (waitedMs + downtimeMs(client)) / HOUR_MS;
}

/** Number of batches in which a simulation reports its results. */
const PARTS = 20;

/** Simulates the years and yields the downtime of each in hours, in up to `PARTS` batches. */
export function* simulateYears(
  architecture: Architecture,
  rates: FailureRates,
  years: number,
  seed: number,
  spec = CLUSTERS[architecture],
): Generator<readonly number[]> {
  const clusters = healthyClusters(architecture, spec);
  const episodes = episodesOf(drawFailures(architecture, rates, years * yearHours.common, seed, spec)).map(
    (episode, index) => ({
      episode,
      cluster: clusters[(index * STRIDE) % clusters.length],
      year: Math.floor((episode[0]?.fromHours ?? 0) / yearHours.common),
    }),
  );
  const atATime = Math.ceil(years / PARTS);
  for (let first = 0; first < years; first += atATime) {
    const downtimes = Array.from({ length: Math.min(atATime, years - first) }, () => 0);
    for (const { episode, cluster, year } of episodes) {
      const before = downtimes[year - first];
      if (cluster && before !== undefined)
        downtimes[year - first] = before + playEpisode(copyOf(cluster), episode);
    }
    yield downtimes;
  }
}
