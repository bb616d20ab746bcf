/** Counts the votes in a figure's cluster with the simulator's quorum rules. The shop's node, PMX1, has the ID 1. */
import { type SteadyState, steadyState } from '#simulator/quorum/steady-state.ts';

export interface Situation {
  /** The votes of the nodes with the IDs 1, 2, … */
  readonly votes: readonly number[];
  readonly isFirstOff?: boolean;
  /** Whether the cable between PMX1 and the other nodes is cut. */
  readonly isCut?: boolean;
  readonly qdevice?: 'on' | 'off';
  readonly twoNode?: boolean;
}

export interface Count extends SteadyState {
  readonly situation: Situation;
  /** The nodes that have quorum. */
  readonly quorate: readonly number[];
}

/** @param before the count until now, because the QDevice stays with the side that it has chosen */
export function countOf(situation: Situation, before?: Count): Count {
  const { votes, isFirstOff, isCut, qdevice, twoNode = false } = situation;
  const ids = votes.map((_, at) => at + 1);
  const others = ids.slice(1);
  const groups = isFirstOff ? [others] : isCut ? [[1], others] : [ids];
  const state = steadyState({
    votes,
    groups,
    twoNode,
    hasDevice: qdevice !== undefined,
    deviceClients: qdevice === 'on' ? groups.flat() : [],
    previous: before?.chosen ?? ids,
    forced: [],
  });
  return { ...state, situation, quorate: ids.filter((id) => state.tallies.get(id)?.isQuorate) };
}

export const nodeName = (id: number): string => `PMX${id}`;
