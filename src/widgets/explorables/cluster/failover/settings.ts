/** The failover explorer's settings, presets and link format. All times are in seconds. */
import type { HaTimeouts } from '#course/models/cluster/failover-timeline.ts';
import { linkCodec, sliders } from '../../../authoring.ts';

/**
 * The explorer's variants. `fencing`: PMX1 is isolated and the timeouts can be changed. `mttr`: PMX1 loses power and
 * the guest's boot time counts towards the downtime.
 */
export const TOPICS = ['fencing', 'mttr'] as const;
export type Topic = (typeof TOPICS)[number];

export interface Setup {
  readonly topic: Topic;
  readonly timeouts: HaTimeouts;
  readonly bootS: number;
}

/**
 * The allowed values of each setting. `master` is 1 if the failing node, PMX1, is the HA master. `watchdog` and
 * `lock` are timeouts, and `boot` is the guest's boot time.
 */
export const RANGES = {
  /**
   * The time at which PMX1 fails. Its Local Resource Manager (LRM) renews the watchdog and the lock at 0, 10 and 20
   * s.
   */
  loss: { min: 0, max: 29 },
  master: [0, 1],
  watchdog: { min: 30, max: 200, step: 10 },
  lock: { min: 20, max: 120, step: 10 },
  boot: { min: 10, max: 80, step: 5 },
  /** The time slider, counted from the failure. */
  at: { min: 0, max: 280 },
} as const;

export type Settings = Readonly<Record<keyof typeof RANGES, number>>;

export const PRESET_NAMES = {
  fencing: ['isolated', 'master', 'shortLock', 'longWatchdog'],
  mttr: ['powerCut', 'master', 'fastBoot'],
} as const;

export function presetsFor({ timeouts, bootS }: Setup) {
  const usual: Settings = {
    loss: 25,
    master: 0,
    watchdog: timeouts.watchdogS,
    lock: timeouts.lockS,
    boot: bootS,
    at: 40,
  };
  return {
    isolated: usual,
    powerCut: usual,
    master: { ...usual, master: 1, at: 100 },
    shortLock: { ...usual, lock: 20, at: 50 },
    longWatchdog: { ...usual, watchdog: 180, at: 160 },
    fastBoot: { ...usual, boot: 10, at: 150 },
  } as const;
}

export function codecFor(setup: Setup) {
  const initial = presetsFor(setup).isolated;
  const fixed =
    setup.topic === 'mttr'
      ? { watchdog: [initial.watchdog], lock: [initial.lock] }
      : { boot: [initial.boot] };
  const codec = linkCodec(`failover-${setup.topic}`, initial, sliders({ ...RANGES, ...fixed }));
  return { ...codec, opening: { ...initial, at: 0 } };
}
