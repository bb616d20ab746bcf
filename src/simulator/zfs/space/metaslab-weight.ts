/** Weights metaslabs by their free segments, to choose one for allocation (`metaslab_segment_weight()`). */
import type { Ranges } from './ranges.ts';
import { exponentOf } from './rounding.ts';

/** The size class (power of two) of the largest free segment, and the number of segments in that class. */
export interface SegmentWeight {
  readonly power: number;
  readonly count: number;
}

/**
 * Size classes by which the largest segment shrinks before another metaslab is chosen
 * (`zfs_metaslab_switch_threshold`).
 */
const SWITCH_THRESHOLD = 2;

/** Computes a metaslab's weight from its free segments. A full one has a count of 0. */
export function segmentWeight(free: Ranges): SegmentWeight {
  const longest = free.reduce((most, { from, to }) => Math.max(most, to - from), 0);
  const power = exponentOf(longest + 1) - 1;
  const count = free.filter(({ from, to }) => to - from >= 2 ** power).length;
  return { power, count };
}

/** Compares weights by size class, then by segment count. */
export function isHeavier(one: SegmentWeight, other: SegmentWeight): boolean {
  return one.power === other.power ? one.count > other.count : one.power > other.power;
}

/** Whether the weight has dropped enough since activation to switch to another metaslab. */
export function shouldSwitchMetaslab(atActivation: SegmentWeight, now: SegmentWeight): boolean {
  return now.power <= atActivation.power - SWITCH_THRESHOLD;
}
