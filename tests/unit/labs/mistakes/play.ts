/** Test helpers that play a lab step's commands and clicks on a copy of a World, and check whether the step passes. */

import type { Step, World } from '#course/exercise/exercise.ts';
import type { ScriptLine } from '#course/script/script.ts';
import { NEW_BROWSER } from '#course/web-interface/browser.ts';
import type { ClickTarget } from '#course/web-interface/make-gesture.ts';
import type { ClickPathMove } from '#course/web-interface/path.ts';
import { runClicks } from '#course/web-interface/run.ts';
import { definitionOf } from '#shell/simulation.ts';
import { Simulation } from '#simulator/kernel/simulation.ts';
import { clusterViewTexts } from '#widgets/workbench/web-interface/texts.ts';

const POLL_MS = 1000;
/** A lab's clock runs on for this long after the goals are reached. */
const SETTLE_MS = 5000;

export function stageWithWorldCopy(world: World): ClickTarget {
  const simulation = new Simulation(definitionOf(world), { keepsCheckpoints: false });
  return {
    browser: NEW_BROWSER,
    text: clusterViewTexts('en'),
    apply: (input) => simulation.apply(input),
    get world() {
      return simulation.world;
    },
  };
}

export const typedMoves = (lines: readonly ScriptLine[]): ClickPathMove[] =>
  lines.map((line) => ({ kind: 'line', line }));

/** Plays the moves, stopping at the first that cannot be made. `watch` is called between inputs. */
export function play(
  moves: readonly ClickPathMove[],
  stage: ClickTarget,
  timeoutMs: number,
  watch?: () => void,
): void {
  for (const pause of runClicks(moves, stage, { timeoutMs })) {
    watch?.();
    if (pause.kind === 'wait') stage.apply({ kind: 'advance', ms: Math.min(pause.maxMs, POLL_MS) });
  }
}

/**
 * Plays the moves and returns whether the step passes. As in the lab's guide, it does once its goals and guards have
 * all held at the same moment.
 */
export function passesStep(
  { goals, guards, solution, timeoutMs }: Step,
  moves: readonly ClickPathMove[],
  stage: ClickTarget,
): boolean {
  const conditions = [...goals, ...guards];
  let isPassed = false;
  const check = (): boolean => {
    isPassed ||= conditions.every(({ isMet }) => isMet(stage.world));
    return isPassed;
  };
  play(moves, stage, timeoutMs, check);
  for (let ms = 0; !check() && ms < timeoutMs; ms += POLL_MS) stage.apply({ kind: 'advance', ms: POLL_MS });
  // Do not let the step settle if it ends with a command that runs until Ctrl-C, because that would still be running.
  if (isPassed && !('stopWhen' in (solution.at(-1) ?? {}))) stage.apply({ kind: 'advance', ms: SETTLE_MS });
  return isPassed;
}
