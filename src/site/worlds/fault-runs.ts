/**
 * Simulates the eleven faults of lesson 3.2 on all three architectures at build time, so that the page shows results
 * without JavaScript.
 */
import { worstLossMs } from '#course/exercise/facts/power-cut.ts';
import type { Architecture } from '#course/three-architectures/architectures.ts';
import { presetRun } from '#course/three-architectures/preset-runs.ts';
import type { FaultPreset } from '#course/three-architectures/timeline.ts';
import type { Lang } from '#i18n/language.ts';
import {
  type ArchitectureResult,
  type ComparisonResult,
  summariseRun,
} from '#widgets/explorables/availability/three-architectures/result.ts';

/** The effect of a fault on one architecture. */
export function faultResult(
  preset: FaultPreset,
  architecture: Architecture,
  lang: Lang,
): ArchitectureResult | null {
  return summariseRun(presetRun(preset, architecture), lang);
}

/**
 * Returns the downtime and data loss after a power cut, which learners guess in the bet. Fault F4 is the demo's case:
 * the node that loses power is the HA master.
 */
export function betAnswer(architecture: Architecture, lang: Lang) {
  const result = faultResult('F4', architecture, lang);
  if (!result) throw new Error(`The power cut F4 has no result for '${architecture}'.`);
  const seconds = { downtime: Math.round(result.downtimeS), lostData: result.lostRecords };
  const run = presetRun('F4', architecture);
  return {
    downtime: result.downtime,
    lostData: result.lostTime,
    seconds,
    worstLossMs: run && worstLossMs(run.world),
  };
}

/** The effect of a fault on each of the three architectures. */
export function faultResults(preset: FaultPreset, lang: Lang): ComparisonResult {
  const result = (architecture: Architecture) => faultResult(preset, architecture, lang);
  return { 'single-node': result('single-node'), 'dual-node': result('dual-node'), ceph: result('ceph') };
}
