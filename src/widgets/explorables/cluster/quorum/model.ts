/**
 * The quorum explorer's model: converts its settings into network partitions for the simulator's quorum rules, and
 * applies the learner's changes.
 */
import { type SteadyState, steadyState, type Tally } from '#simulator/quorum/steady-state.ts';
import { clusterSettings, type Settings } from './settings.ts';

export type NodeTone = 'healthy' | 'blocked' | 'fenced' | 'failed';

/** A network partition: `size` adjacent nodes between two cut links, starting at the node with the ID `first`. */
export interface Segment {
  readonly first: number;
  readonly size: number;
  /**
   * The highest vote count among the segment's nodes. Counts can differ, because only nodes that reach the QDevice
   * include its vote. Undefined if all nodes are off.
   */
  readonly tally: Tally | undefined;
}

export interface Outcome extends SteadyState {
  readonly segments: readonly Segment[];
  readonly nodes: readonly { readonly id: number; readonly tone: NodeTone }[];
  readonly isSplitBrain: boolean;
}

/** Returns the numbers from 1 to `count`. */
export const upTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1);
export const nodeName = (id: number) => `PMX${id}`;

export function withIdToggled(ids: readonly number[], id: number): number[] {
  return ids.includes(id) ? ids.filter((one) => one !== id) : [...ids, id].sort();
}

function toneOf(tally: Tally | undefined, hasHa: boolean): NodeTone {
  if (!tally) return 'failed';
  if (tally.isQuorate) return 'healthy';
  return hasHa ? 'fenced' : 'blocked';
}

export function outcomeOf({
  votes,
  cuts,
  off,
  device,
  unlinked,
  previous,
  forced,
  hasHa,
}: Settings): Outcome {
  const ids = upTo(votes.length);
  const starts = ids.filter((id) => id === 1 || cuts.includes(id - 1));
  const partitions = starts.map((first, at) => {
    const all = ids.filter((id) => id >= first && id < (starts[at + 1] ?? Infinity));
    return { first, size: all.length, running: all.filter((id) => !off.includes(id)) };
  });
  const state = steadyState({
    votes,
    previous,
    forced,
    groups: partitions.map(({ running }) => running).filter((group) => group.length > 0),
    hasDevice: device !== 'none',
    deviceClients: device === 'on' ? ids.filter((id) => !unlinked.includes(id)) : [],
  });
  const segments = partitions.map(({ first, size, running }) => {
    const [tally] = running.flatMap((id) => state.tallies.get(id) ?? []).sort((a, b) => b.total - a.total);
    return { first, size, tally };
  });
  return {
    ...state,
    segments,
    nodes: ids.map((id) => ({ id, tone: toneOf(state.tallies.get(id), hasHa) })),
    isSplitBrain: segments.filter(({ tally }) => tally?.isQuorate).length > 1,
  };
}

/**
 * Applies changes to the settings. Connected nodes then share the newest version of the example file in /etc/pve, and
 * a `pvecm expected 1` override ends unless its node still runs alone.
 */
export function withChanges(settings: Settings, changes: Partial<Settings>): Settings {
  const next = { ...settings, ...changes, previous: outcomeOf(settings).chosen };
  const { tallies } = outcomeOf(next);
  const newest = (id: number) =>
    Math.max(...(tallies.get(id)?.members ?? [id]).map((member) => next.versions[member - 1] ?? 1));
  return {
    ...next,
    versions: upTo(next.votes.length).map(newest),
    forced: next.forced.filter((id) => tallies.get(id)?.members.length === 1),
  };
}

/** Writes the example file in /etc/pve on one node. Returns undefined if that node has no quorum. */
export function withFileWritten(settings: Settings, id: number): Settings | undefined {
  if (!outcomeOf(settings).tallies.get(id)?.isQuorate) return undefined;
  return withChanges(settings, {
    versions: settings.versions.map((version, at) => (at + 1 === id ? version + 1 : version)),
  });
}

/** Resizes the cluster, keeping the votes and faults of the nodes that remain. */
export function withNodeCount(settings: Settings, nodes: number): Settings {
  return clusterSettings(nodes, {
    votes: upTo(nodes).map((id) => settings.votes[id - 1] ?? 1),
    off: settings.off.filter((id) => id <= nodes),
    unlinked: settings.unlinked.filter((id) => id <= nodes),
    cuts: settings.cuts.filter((id) => id < nodes),
    device: nodes === 1 ? 'none' : settings.device,
    hasHa: settings.hasHa,
  });
}
