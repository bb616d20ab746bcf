/** Where a failover stands at a moment of playback. Names that end in `S` are real seconds, counted from the outage. */
import { BOOT_SECONDS } from '#course/models/cluster/failover-seconds.ts';
import type { HaTimeouts } from '#course/models/cluster/failover-timeline.ts';
import {
  eased,
  type FailoverCase,
  type FrameInput,
  failoverCase,
  linear,
  type Moment,
  mix,
  momentAt,
  sliderValue,
  timeOf,
} from '../authoring.ts';

/** Real seconds per second of playback. It is even, so that the slider's thumb follows the time axis. */
export const SPEED = 10;
/** How long a shutter or a padlock takes to move. */
export const MOVE_S = 5;
/** Seconds of playback between two renewals. */
const RENEWAL_PERIOD = 2.5;

export type Phase = 'renewing' | 'draining' | 'reset' | 'expired' | 'twice' | 'open';

export interface Story extends FailoverCase {
  readonly phase: Phase;
  /** The time of playback at which PMX1 was cut off, or lost power. */
  readonly outage: number;
  readonly hasLostPower: boolean;
  /** PMX1 was the HA master, so PMX2 waits on after the lock has expired. */
  readonly wasMaster: boolean;
  /** The end of the time axis. */
  readonly axisS: number;
  /** Negative until the outage. */
  readonly nowS: number;
  readonly watchdogS: number;
  readonly lockS: number;
  readonly expiredS: number;
  /** Where the figure comes to rest. */
  readonly endS: number;
  readonly sinceRenewalS: number;
  /** How far the next renewal has travelled, from 0 to 1. */
  readonly renewal: number;
}

export const afterCut = (seconds: number): Moment => momentAt(seconds / SPEED, { cut: 0 });

/** A failover of the HA master that took so long. What neither the lock nor the boot took, the new master waited. */
function measuredCase(timeouts: HaTimeouts, openS: number): FailoverCase {
  const startedS = openS - BOOT_SECONDS;
  return { ...failoverCase(timeouts), lockAgeS: 0, resetS: timeouts.watchdogS, startedS, openS };
}

function phaseAt(nowS: number, expiredS: number, { resetS, startedS, openS }: FailoverCase): Phase {
  if (nowS >= startedS && nowS < resetS) return 'twice';
  if (nowS >= openS) return 'open';
  if (nowS >= expiredS) return 'expired';
  if (nowS >= resetS) return 'reset';
  return nowS >= 0 ? 'draining' : 'renewing';
}

export function storyOf(input: FrameInput): Story {
  const { time, timeouts } = input;
  const measuredS = sliderValue(input, 'measured');
  const times = measuredS ? measuredCase(timeouts, measuredS) : failoverCase(timeouts);
  const outage = Math.min(timeOf(input, 'cut'), timeOf(input, 'fail'));
  // Rounding keeps a stop from falling just short of its event.
  const nowS = Math.round((time - outage) * SPEED * 1000) / 1000;
  const expiredS = timeouts.lockS - times.lockAgeS;
  const renewal = (Math.min(time, outage) / RENEWAL_PERIOD) % 1;
  const refill = eased(renewal, 0.92, 0.08);
  // The reader may cut at any point of a round. The countdowns then drift to the one case that the course shows.
  const ageS = mix(
    renewal * timeouts.roundS * (1 - refill),
    times.lockAgeS,
    linear(nowS, 0, timeouts.roundS),
  );
  return {
    ...times,
    phase: phaseAt(nowS, expiredS, times),
    outage,
    hasLostPower: time >= timeOf(input, 'fail'),
    wasMaster: measuredS !== undefined,
    axisS: Math.max(3, Math.ceil(times.openS / 60)) * 60,
    nowS,
    watchdogS: timeouts.watchdogS,
    lockS: timeouts.lockS,
    expiredS,
    endS: times.openS + MOVE_S,
    sinceRenewalS: ageS + Math.max(0, nowS),
    renewal,
  };
}
