import type { World } from '../../../simulator/cluster.ts';
import { type NodeState, nodeSpans } from '../../../simulator/story/node-spans.ts';

/** A host's current state, as the timeline names it. */
export function hostState(world: World, host: string): NodeState | undefined {
  return nodeSpans(world, host).at(-1)?.state;
}
