import type { PlayerSnapshot } from '#course/demo/player.ts';
import { measurePowerCut } from '#course/exercise/facts/power-cut.ts';
import type { ShellWorld } from '#shell/types.ts';
import { type Phase, type PlaybackStatus, shownIndex } from './model.ts';

/** Derives the position and the results that the page shows. `seekTarget` is the step of a seek in progress. */
export function statusOf(
  { state, index, marks }: PlayerSnapshot,
  seekTarget: number | undefined,
  phase: Phase,
  world: Readonly<ShellWorld> | undefined,
  before: PlaybackStatus,
): Omit<PlaybackStatus, 'form' | 'shellReason' | 'astray'> {
  const position = { stepIndex: seekTarget ?? index, phase };
  const start = marks.findLast((mark, step) => mark && step <= shownIndex(position));
  // The user's experiments must not change the outage that the script measured.
  const savedPowerCut = state.kind === 'taken-over' ? before.powerCut : undefined;
  return {
    ...position,
    state: seekTarget === undefined ? state : { kind: 'seeking' },
    outputFrom: start?.output ?? 0,
    powerCut: savedPowerCut ?? (world && measurePowerCut(world)),
  };
}
