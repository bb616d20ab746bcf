/**
 * Simulates the preset faults of lesson 3.2 on each architecture. Runs are cached, because each takes up to a second.
 */
import { buildResult } from '../base/build-results.ts';
import type { Architecture } from './architectures.ts';
import { runTimeline, type TimelineRun } from './run.ts';
import { type FaultPreset, faultPresets } from './timeline.ts';

const played = new Map<string, TimelineRun | undefined>();

/** Returns the run of this fault in an architecture; undefined if the fault does not apply to it. */
export function presetRun(preset: FaultPreset, architecture: Architecture): TimelineRun | undefined {
  const key = `${preset} ${architecture}`;
  if (!played.has(key))
    played.set(
      key,
      buildResult(['preset-run', key], () => runTimeline(architecture, faultPresets[preset])),
    );
  return played.get(key);
}
