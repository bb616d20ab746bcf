import type { World } from '#simulator/cluster.ts';
import { type NodeState, nodeSpans } from '#simulator/story/node-spans.ts';
import type { Tone } from '../../ui/drawings/StatusIcon.tsx';

/** The status colour for each host state. `boots` means booting, and `blocked` means without quorum. */
export const HOST_TONES: Readonly<Record<NodeState, Tone>> = {
  off: 'failed',
  boots: 'unknown',
  up: 'healthy',
  quorate: 'healthy',
  blocked: 'blocked',
};

/** Returns a host's current state, which is that of its latest span on the timeline. */
export function hostState(world: World, host: string): NodeState | undefined {
  return nodeSpans(world, host).at(-1)?.state;
}
