/** Computes each node's votes, and where the shop runs, for the situations that the quorum figures show. */
import { type SteadyState, steadyState } from '../../../../simulator/quorum/steady-state.ts';

/** The ID of the node on which the shop normally runs. */
export const HOME = 1;

export interface Situation {
  /** The votes of the nodes with the IDs 1, 2, … */
  readonly votes: readonly number[];
  /** What has happened to the shop's node. */
  readonly fault?: 'failed' | 'cut';
  readonly qdevice?: 'running' | 'failed';
  readonly twoNode?: boolean;
  /** Whether the shop is replicated and HA manages it. */
  readonly hasHa?: boolean;
}

export interface Outcome extends SteadyState {
  readonly ids: readonly number[];
  readonly quorate: readonly number[];
  /** The nodes on which the shop runs in the end. */
  readonly shopOn: readonly number[];
}

export function outcomeOf({ votes, fault, qdevice, twoNode = false, hasHa = false }: Situation): Outcome {
  const ids = votes.map((_, at) => at + 1);
  const others = ids.filter((id) => id !== HOME);
  const groups = fault ? { failed: [others], cut: [[HOME], others] }[fault] : [ids];
  const state = steadyState({
    votes,
    groups,
    twoNode,
    hasDevice: qdevice !== undefined,
    deviceClients: qdevice === 'running' ? groups.flat() : [],
    previous: ids,
    forced: [],
  });
  const quorate = ids.filter((id) => state.tallies.get(id)?.isQuorate);
  // HA runs the shop once in each group that has quorum. Without HA, it runs as long as its node does.
  const shopOn = hasHa
    ? groups.flatMap((group) => group.find((id) => quorate.includes(id)) ?? [])
    : groups.flat().filter((id) => id === HOME);
  return { ...state, ids, quorate, shopOn };
}
