/** The replication explorer's settings, presets and link format. */
import { linkCodec, sliders } from '../../../authoring.ts';

export const HOUR_S = 3600;

export const RANGES = {
  /** The time of the crash, in seconds after 08:00. */
  crash: { min: 0, max: HOUR_S, step: 10 },
  /** The replication interval, in minutes. */
  interval: [1, 2, 5, 10, 15, 30],
  /** The guest's write rate, in MB/s. */
  load: [1, 2.5, 5, 7.5, 15, 30, 60, 100, 150],
  failures: { min: 0, max: 4 },
} as const;

export type Settings = Readonly<Record<keyof typeof RANGES, number>>;

/** The default settings. With this write rate, a run every five minutes takes 20 s. */
const usual: Settings = { crash: 2640, interval: 5, load: 7.5, failures: 0 };

export const PRESETS = {
  usual,
  midRun: { ...usual, crash: 2710 },
  heavy: { ...usual, crash: 2620, load: 100 },
  failing: { ...usual, crash: 2460, failures: 3 },
  minutely: { ...usual, crash: 2680, interval: 1 },
} as const;

/** The crash that a lesson asks about: half-way through the run of 08:40. */
export const QUESTION_SETTINGS: Settings = { ...usual, crash: 2410 };

export const codec = {
  ...linkCodec('replication', usual, sliders(RANGES)),
  opening: { ...usual, crash: HOUR_S },
};
