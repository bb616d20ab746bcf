import type { World } from '../../../simulator/cluster.ts';
import { type NodeState, nodeSpans } from '../../../simulator/story/node-spans.ts';
import type { Tone } from '../../ui/drawings/StatusIcon.tsx';

export const HOST_TONES: Readonly<Record<NodeState, Tone>> = {
  off: 'failed',
  boots: 'unknown',
  up: 'healthy',
  quorate: 'healthy',
  blocked: 'blocked',
};

/** A host's current state, as the timeline names it. */
export function hostState(world: World, host: string): NodeState | undefined {
  return nodeSpans(world, host).at(-1)?.state;
}
