/**
 * Simulates years of random failures. Each episode, from the first failure until everything is repaired, runs on a
 * fresh copy of the cluster with its own start time. Only idle time is skipped: once a cluster has settled after a
 * failure or a repair, nothing changes until the next one.
 */
import { yearHours } from '../../availability/downtime.ts';
import type { ShellWorld } from '../../shell/types.ts';
import { clientView, downtimeMs } from '../../simulator/experiments/client-view.ts';
import { isAnswering } from '../../simulator/guests/heartbeat.ts';
import type { Engine } from '../../simulator/kernel/engine.ts';
import { cloneWorld } from '../../simulator/kernel/simulation.ts';
import type { ClusterSpec } from '../../simulator/scenario.ts';
import type { Architecture } from './architectures.ts';
import { CLUSTERS } from './clusters.ts';
import { drawFailures, episodesOf, type Failure, type Rates } from './random-faults.ts';
import { buildWorld, enliven, GUEST } from './start.ts';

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
const WHOLE_MS = 180_000;
/** Number of cluster variants. They differ in the CRM master and in the timing of the daemons' rounds. */
const SEEDS = 6;
/** Number of points between two replications at which an episode can start. */
const MOMENTS = 10;
const MOMENT_MS = 30_000;
/** Successive episodes cycle through all 60 initial states, because 7 and 60 are coprime. */
const STRIDE = 7;

/** Returns a healthy cluster for each seed and each start time of an episode. */
function wholeClusters(architecture: Architecture, spec: ClusterSpec): readonly ShellWorld[] {
  return Array.from({ length: SEEDS }, (_, index) => {
    const engine = enliven(buildWorld(architecture, index + 1, spec));
    return Array.from({ length: MOMENTS }, () => {
      engine.runUntil(engine.world.kernel.nowMs + MOMENT_MS);
      return copyOf(engine.world);
    });
  }).flat();
}

const copyOf = (world: ShellWorld) => cloneWorld(world, ['events', 'output']);

/** A host stays off until the last failure that affects it has ended. */
function isStillBroken(host: string, atHours: number, episode: readonly Failure[]): boolean {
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

interface Moment {
  readonly atHours: number;
  readonly act: () => void;
}

/** Returns the power cuts and repairs of an episode in chronological order. */
function momentsOf(engine: Engine<ShellWorld>, episode: readonly Failure[]): readonly Moment[] {
  return episode
    .flatMap(({ hosts, fromHours, untilHours }): Moment[] => [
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
  episode: readonly Failure[],
  { settleMs, wholeMs } = { settleMs: SETTLE_MS, wholeMs: WHOLE_MS },
): number {
  const engine = enliven(world);
  const pass = (ms: number) => engine.runUntil(world.kernel.nowMs + ms);
  const startMs = world.kernel.nowMs;
  const moments = momentsOf(engine, episode);
  let waitedMs = 0;
  for (const [index, { atHours, act }] of moments.entries()) {
    act();
    const next = moments[index + 1];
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

/** The downtime of each year in hours, a twentieth of the years at a time. */
export function* simulateYears(
  architecture: Architecture,
  rates: Rates,
  years: number,
  seed: number,
  spec = CLUSTERS[architecture],
): Generator<readonly number[]> {
  const clusters = wholeClusters(architecture, spec);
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
