/** The migration explorer's settings, presets and link format. */
import { linkCodec, sliders } from '../../../authoring.ts';

export const RANGES = {
  /** The guest's memory, in GiB. */
  ram: [2, 4, 8, 16, 32, 64, 128],
  /** The network's bandwidth, in Gbit/s. */
  network: [1, 2.5, 5, 10, 25],
  /** The rate at which the guest dirties its memory, in GiB/s. */
  dirty: [0, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.8, 1, 1.2, 1.5, 2, 3],
  throttle: [0, 1],
  /**
   * The time slider's position, in per cent. Every pre-copy round takes an equal part of the slider, so that short
   * rounds remain visible.
   */
  at: { min: 0, max: 100 },
} as const;

export type Settings = Readonly<Record<keyof typeof RANGES, number>>;

const busy: Settings = { ram: 16, network: 10, dirty: 0.4, throttle: 0, at: 10 };
const slow: Settings = { ...busy, network: 1, dirty: 0.2, at: 60 };

export const PRESETS = {
  busy,
  idle: { ...busy, dirty: 0.02, at: 30 },
  slow,
  throttled: { ...slow, throttle: 1, at: 50 },
} as const;

export const codec = { ...linkCodec('migration', busy, sliders(RANGES)), opening: { ...busy, at: 0 } };
