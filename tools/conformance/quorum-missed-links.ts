/**
 * Finds links that stayed unused in a recording after they were restored. The lab's knet 1.25 occasionally misses
 * that a link came up: `corosync-cfgtool -s` reports "connected", `-n` omits the node, and no data passes. This is a
 * random glitch that the simulator cannot predict, so the replay copies it from the recorded `corosync-cfgtool -n`.
 */
import type { QuorumRecording } from './recording.ts';

const LIST_NODES_COMMAND = 'corosync-cfgtool -n';

/** knet on `from` does not use its links to the node `to`. */
export interface MissedLink {
  readonly from: string;
  readonly to: number;
}

function nodeIdOf(recording: QuorumRecording, node: string): number {
  const entry = new RegExp(`name: ${node}\\s+nodeid: (\\d+)`).exec(recording.config['corosync.conf']);
  return Number(entry?.[1] ?? 0);
}

/** Node → node ids it reached when the event had settled. */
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
