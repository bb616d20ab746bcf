/** Draws random host failures over several years for the architecture comparison. */
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { textSeed } from '#simulator/kernel/random.ts';
import type { Architecture } from './architectures.ts';
import { CLUSTERS, type ClusterParts, partsOf } from './clusters.ts';

/** Failure rates and repair times. Times are in hours. */
export interface FailureRates {
  /** Mean time from the repair of a machine to its next failure. */
  readonly mttfHours: number;
  readonly repairHours: number;
  /** Share of the nodes' failures that hits all of them at once. */
  readonly commonShare: number;
  /** The time until a failure of the QDevice's host is noticed. */
  readonly unnoticedHours: number;
}

/** An outage in which these hosts lose and regain power together. Times are hours since the start of the first year. */
export interface HostOutage {
  readonly hosts: readonly string[];
  readonly fromHours: number;
  readonly untilHours: number;
}

const DRAWS = 2 ** 31;

/** An independent source of failures: the affected hosts, their MTTF and their downtime. */
interface Cause {
  /**
   * Seeds the random stream, so that causes with the same name fail at the same times in every architecture and the
   * comparison is fair.
   */
  readonly name: string;
  readonly hosts: readonly string[];
  readonly mttfHours: number;
  readonly awayHours: number;
}

function causesOf({ nodes: hosts, witness }: ClusterParts, rates: FailureRates): readonly Cause[] {
  const { mttfHours, repairHours: awayHours, commonShare, unnoticedHours } = rates;
  const single = hosts.map((host) => ({
    name: host,
    hosts: [host],
    mttfHours: mttfHours / (1 - commonShare),
    awayHours,
  }));
  const common = { name: 'common', hosts, mttfHours: mttfHours / commonShare, awayHours };
  if (witness === undefined) return [...single, common];
  return [
    ...single,
    common,
    { name: witness, hosts: [witness], mttfHours, awayHours: awayHours + unnoticedHours },
  ];
}

/** Draws one cause's failures. Times between failures are exponentially distributed, so there is no ageing. */
function failuresOf({ name, hosts, mttfHours, awayHours }: Cause, hours: number, seed: number): HostOutage[] {
  const generator = xoroshiro128plus(seed ^ textSeed(name));
  const failures: HostOutage[] = [];
  let atHours = 0;
  while (true) {
    const share = uniformInt(generator, 1, DRAWS) / DRAWS;
    atHours += -Math.log(share) * mttfHours;
    if (!(atHours < hours)) return failures;
    failures.push({ hosts, fromHours: atHours, untilHours: atHours + awayHours });
    atHours += awayHours;
  }
}

/** Draws all failures within `hours`, sorted by start time. Deterministic for equal arguments. */
export function drawFailures(
  architecture: Architecture,
  rates: FailureRates,
  hours: number,
  seed: number,
  cluster = CLUSTERS[architecture],
): readonly HostOutage[] {
  return causesOf(partsOf(cluster), rates)
    .flatMap((cause) => failuresOf(cause, hours, seed))
    .sort((a, b) => a.fromHours - b.fromHours);
}

/** Groups overlapping failures into episodes. Each episode begins and ends with all hosts up. */
export function episodesOf(failures: readonly HostOutage[]): readonly (readonly HostOutage[])[] {
  const episodes: HostOutage[][] = [];
  let recoveredAtHours = Number.NEGATIVE_INFINITY;
  for (const failure of failures) {
    if (failure.fromHours < recoveredAtHours) episodes.at(-1)?.push(failure);
    else episodes.push([failure]);
    recoveredAtHours = Math.max(recoveredAtHours, failure.untilHours);
  }
  return episodes;
}
