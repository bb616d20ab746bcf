/**
 * Computes the answer to the architecture comparison's prediction question: after a power cut, does the two-node ZFS
 * cluster or the Ceph cluster recover at least a minute sooner?
 */
import type { FaultPreset } from '#course/three-architectures/timeline.ts';
import type { ShownResults } from './useComparison.ts';

export const ANSWERS = ['dual-node', 'ceph', 'same'] as const;

/** The minimum difference in downtime at which one cluster counts as faster. */
const LEAD_S = 60;

/**
 * Returns the cluster that recovers sooner, or 'same'. Undefined until both have been simulated with a plain power
 * cut (preset F3 or F4).
 */
export function fasterToRecover(preset: FaultPreset | undefined, { 'dual-node': dual, ceph }: ShownResults) {
  if ((preset !== 'F3' && preset !== 'F4') || !dual || !ceph) return undefined;
  if (Math.abs(dual.downtimeS - ceph.downtimeS) < LEAD_S) return 'same';
  return dual.downtimeS < ceph.downtimeS ? 'dual-node' : 'ceph';
}
