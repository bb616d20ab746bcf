/** The prediction question: is either cluster back at least a minute sooner after a power cut? */
import type { FaultPreset } from '../../../../course/worlds/timeline.ts';
import type { ShownResults } from './useComparison.ts';

export const ANSWERS = ['dual-node', 'ceph', 'same'] as const;

/** The lead that the question asks about. */
const LEAD_S = 60;

/** Undefined until both clusters have been through a plain power cut. */
export function fasterToRecover(preset: FaultPreset | undefined, { 'dual-node': dual, ceph }: ShownResults) {
  if ((preset !== 'F3' && preset !== 'F4') || !dual || !ceph) return undefined;
  if (Math.abs(dual.downtimeS - ceph.downtimeS) < LEAD_S) return 'same';
  return dual.downtimeS < ceph.downtimeS ? 'dual-node' : 'ceph';
}
