/**
 * Finds corosync links that stayed unused after they were restored, in a recording of a real cluster. Its knet 1.25
 * occasionally misses that a link came up: `corosync-cfgtool -s` reports "connected", `-n` omits the node, and no
 * data passes. The simulator cannot predict this random glitch, so the replay copies it from the recorded
 * `corosync-cfgtool -n`.
 */
import type { QuorumRecording } from './recording.ts';

const LIST_NODES_COMMAND = 'corosync-cfgtool -n';

/** A link that knet failed to use, from the node named `from` to the node with the id `to`. */
export interface MissedLink {
  readonly from: string;
  readonly to: number;
}

function nodeIdOf(recording: QuorumRecording, node: string): number {
  const entry = new RegExp(`name: ${node}\\s+nodeid: (\\d+)`).exec(recording.config['corosync.conf']);
  return Number(entry?.[1] ?? 0);
}

/**
 * Maps each node to the ids of the nodes that it could reach after an event (a numbered change in the recording, such
 * as a restored link).
 */
function reachable(recording: QuorumRecording, event: number): Map<string, Set<number>> {
  const found = new Map<string, Set<number>>();
  for (const step of recording.steps) {
    if (step.event !== event || step.cmd !== LIST_NODES_COMMAND || step.exit !== 0) continue;
    const ids = [...step.stdout.matchAll(/^nodeid: (\d+) reachable/gm)].map((match) => Number(match[1]));
    found.set(step.node, new Set(ids));
  }
  return found;
}

/** Returns the node pairs that were reachable in only one direction at the end of an event. */
export function missedLinks(recording: QuorumRecording, event: number): MissedLink[] {
  const seen = reachable(recording, event);
  return [...seen.keys()].flatMap((from) =>
    [...seen.keys()].flatMap((node): MissedLink[] => {
      const to = nodeIdOf(recording, node);
      const reaches = seen.get(from)?.has(to) ?? false;
      const isReached = seen.get(node)?.has(nodeIdOf(recording, from)) ?? false;
      return from !== node && !reaches && isReached ? [{ from, to }] : [];
    }),
  );
}
