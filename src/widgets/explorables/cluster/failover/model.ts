/**
 * Computes the phases that the failed node and the surviving node go through in an HA failover, in seconds after the
 * failure.
 */
import { type FailoverTimes, failoverTimes } from '#course/models/cluster/failover-timeline.ts';
import type { Tone } from '../../../authoring.ts';
import type { Settings, Setup } from './settings.ts';

const TONES = {
  running: 'healthy',
  isolated: 'blocked',
  reset: 'fenced',
  off: 'failed',
  notice: 'unknown',
  masterLock: 'degraded',
  delay: 'unknown',
  nodeLock: 'degraded',
  start: 'degraded',
  boot: 'degraded',
} as const satisfies Record<string, Tone>;

export interface Phase {
  readonly name: keyof typeof TONES;
  readonly tone: Tone;
  readonly from: number;
  readonly to: number;
}

export interface FailoverTimeline extends FailoverTimes {
  readonly lockAgeS: number;
  readonly fenceDelayS: number;
  /** The time at which the guest has booted and answers its clients. */
  readonly answeredS: number;
  /** The time from the end of the guest's old instance to the start of the new one. Negative if both run at once. */
  readonly marginS: number;
  readonly failed: readonly Phase[];
  readonly survivor: readonly Phase[];
}

/** A number of seconds beyond any time axis, for phases without an end. */
const FOREVER = 1000;

/** Builds consecutive phases from their end times, beginning at `start`. Phases of zero length are dropped. */
function phasesFrom(start: number, ends: readonly (readonly [Phase['name'], number])[]): readonly Phase[] {
  const phases: Phase[] = [];
  for (const [name, to] of ends) {
    const from = phases.at(-1)?.to ?? start;
    if (to > from) phases.push({ name, tone: TONES[name], from, to });
  }
  return phases;
}

export function failoverTimelineOf(
  { topic, timeouts }: Setup,
  { loss, master, watchdog, lock, boot }: Settings,
): FailoverTimeline {
  const lockAgeS = loss % timeouts.roundS;
  // Scale the fence delay with the lock timeout, because shortening only the lock would barely speed up the failover.
  const fenceDelayS = (timeouts.fenceDelayS * lock) / timeouts.lockS;
  const times = failoverTimes(
    { ...timeouts, watchdogS: watchdog, lockS: lock, fenceDelayS },
    { lockAgeS, masterLockAgeS: master ? lockAgeS : undefined },
  );
  const answeredS = times.startedS + boot;
  const isIsolated = topic === 'fencing';
  const failed = phasesFrom(-FOREVER, [
    ['running', 0],
    ['isolated', isIsolated ? times.resetS : 0],
    [isIsolated ? 'reset' : 'off', FOREVER],
  ]);
  const survivor = phasesFrom(0, [
    ['notice', times.noticedS],
    ['masterLock', times.masterS],
    ['delay', times.fenceS],
    ['nodeLock', times.recoveryS],
    ['start', times.startedS],
    ['boot', answeredS],
    ['running', FOREVER],
  ]);
  return {
    ...times,
    lockAgeS,
    fenceDelayS,
    answeredS,
    marginS: times.startedS - times.resetS,
    failed,
    survivor,
  };
}

export const phaseAt = (phases: readonly Phase[], seconds: number): Phase['name'] =>
  phases.find(({ to }) => seconds < to)?.name ?? 'running';
