/** The rounds of a live migration on a time axis, with or without QEMU's auto-converge. */
import { precopy } from '#simulator/migration/memory.ts';
import { copyLimitS, type PreCopySpec, preCopy } from './precopy.ts';

const GIB = 2 ** 30;
/** The number of rounds shown for a migration that never converges. */
const ENDLESS_ROUNDS = 6;

export interface Round {
  readonly startS: number;
  readonly lengthS: number;
  readonly sentGiB: number;
  /** The share of its CPU time that the guest loses. */
  readonly throttle: number;
}

export interface MigrationPlan {
  readonly rounds: readonly Round[];
  readonly copyS: number;
  /** The memory left to copy after the last round. */
  readonly restGiB: number;
  /** Undefined if the copy does not converge. */
  readonly pauseS: number | undefined;
}

function sizesOf(spec: PreCopySpec, isThrottled: boolean) {
  const { ramGiB, bandwidthGiBPerS, dirtyGiBPerS } = spec;
  if (isThrottled) {
    // The simulator caps the bandwidth. Only the ratios matter, so scale everything to 1 GiB/s.
    const scale = GIB / bandwidthGiBPerS;
    const { rounds, sentBytes } = precopy(ramGiB * scale, dirtyGiBPerS * scale, GIB);
    return {
      rounds: rounds.map(({ bytes, throttle }) => ({ sentGiB: bytes / scale, throttle })),
      restGiB: rounds.reduce((rest, { bytes }) => rest - bytes, sentBytes) / scale,
    };
  }
  if (!Number.isFinite(copyLimitS(spec)))
    return { rounds: Array.from({ length: ENDLESS_ROUNDS }, () => ({ sentGiB: ramGiB, throttle: 0 })) };
  const { rounds, restGiB } = preCopy(spec);
  return { rounds: rounds.map(({ sentGiB }) => ({ sentGiB, throttle: 0 })), restGiB };
}

export function planMigration(spec: PreCopySpec, isThrottled: boolean): MigrationPlan {
  const { rounds: sizes, restGiB } = sizesOf(spec, isThrottled);
  const rounds: Round[] = [];
  let copyS = 0;
  for (const size of sizes) {
    const lengthS = size.sentGiB / spec.bandwidthGiBPerS;
    rounds.push({ ...size, startS: copyS, lengthS });
    copyS += lengthS;
  }
  const pauseS = restGiB === undefined ? undefined : restGiB / spec.bandwidthGiBPerS;
  return { rounds, copyS, restGiB: restGiB ?? spec.ramGiB, pauseS };
}
