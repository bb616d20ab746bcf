/**
 * Implements "Do it for me": performs a step's remaining clicks, commands and faults in the learner's run, slowly
 * enough to follow.
 */

import type { Step } from '#course/exercise/exercise.ts';
import { type Pause, type ScriptFailure, timeToPass, type Wait } from '#course/script/run.ts';
import type { Condition } from '#course/script/script.ts';
import { controlOf } from '#course/web-interface/browser.ts';
import type { ClickTarget } from '#course/web-interface/make-gesture.ts';
import type { ClickPathMove } from '#course/web-interface/path.ts';
import { type ClickPause, runClicks } from '#course/web-interface/run.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { browserOf } from '../../../workbench/browser.ts';
import { TICK_MS } from '../../../workbench/scene/page-clock.ts';
import type { ClusterScene } from '../../../workbench/scene/page-scenes.ts';
import type { TerminalController } from '../../../workbench/terminal/terminal-controller.ts';
import { faultControl } from '../controls.ts';
import type { LabController } from '../lab-controller.ts';

const GESTURE_MS = 900;
const READING_MS = 2500;
const ENTER_MS = 500;
const CHARACTERS_PER_TICK = 3;
/** The simulated time for which autoplay keeps waiting while the step shows a warning, before it gives up. */
const WARNING_MS_MAX = 30_000;

export interface AutoplayContext {
  readonly controller: LabController;
  readonly scene: ClusterScene;
  readonly terminals: TerminalController;
  readonly stage: ClickTarget;
}

export type AutoplayOutcome = 'done' | 'stuck' | 'stopped';

/** A running autoplay. It yields the real milliseconds to wait before it is resumed. */
export type Autoplay = Generator<number, AutoplayOutcome, void>;

const ALL_REQUESTS_FINISHED: Condition = {
  text: '',
  isMet: ({ shell }) => !shell.requests?.some(({ exitCode }) => exitCode === undefined),
};

/**
 * Performs the moves with `runClicks`, and also yields before each fault, so that autoplay can point at the fault's
 * button.
 */
function* runMoves(
  moves: readonly ClickPathMove[],
  { goals, guards, timeoutMs }: Step,
  stage: ClickTarget,
): Generator<
  ClickPause | { readonly kind: 'fault'; readonly fault: Fault },
  ScriptFailure | undefined,
  void
> {
  let pendingMoves: ClickPathMove[] = [
    { kind: 'line', line: { kind: 'until', conditions: [ALL_REQUESTS_FINISHED] } },
  ];
  for (const move of moves) {
    if (move.kind === 'line' && move.line.kind === 'fault') {
      const failure = yield* runClicks(pendingMoves, stage, { timeoutMs });
      if (failure) return failure;
      yield move.line;
      pendingMoves = [];
    }
    pendingMoves.push(
      move.kind === 'shell' ? { ...move, command: { ...move.command, isFresh: true } } : move,
    );
  }
  return yield* runClicks(pendingMoves, stage, { goals: [...goals, ...guards], timeoutMs });
}

function* typeLine(
  pause: Pause & { kind: 'typing' },
  { controller, scene, terminals }: AutoplayContext,
  isInstant: boolean,
) {
  const { session, line, isSecret } = pause;
  browserOf(scene).marker.value = undefined;
  controller.paneSwitcher.show('terminal');
  try {
    if (isInstant) return;
    for (let length = 0; length < line.length && !isSecret; length += CHARACTERS_PER_TICK) {
      terminals.demonstrate(session, line.slice(0, length + CHARACTERS_PER_TICK));
      yield TICK_MS;
    }
    yield ENTER_MS;
  } finally {
    terminals.demonstrate(session, '');
  }
}

function* pointAt(control: string, { scene }: AutoplayContext) {
  const { marker } = browserOf(scene);
  marker.value = { control, style: 'pointer' };
  yield GESTURE_MS;
}

/** Advances the clock. Returns false if the learner has paused it meanwhile. */
function* letTimePass(wait: Wait, { controller, scene, stage }: AutoplayContext, isInstant: boolean) {
  if (isInstant) {
    scene.advance(timeToPass(wait, stage.world, 'polled'));
    yield 0;
    return true;
  }
  browserOf(scene).marker.value = undefined;
  controller.clock.wait();
  yield TICK_MS;
  // Once the goals are met, the clock also pauses by itself.
  return scene.pace.peek() !== 'paused' || controller.view.peek().isReached;
}

/**
 * Plays the moves (the clicks, commands, faults and waits of the step's solution). `isInstant` skips the pointer, the
 * typing and all pauses.
 */
export function* autoplayMoves(
  moves: readonly ClickPathMove[],
  step: Step,
  context: AutoplayContext,
  isInstant: boolean,
): Autoplay {
  const { controller, scene, stage } = context;
  const run = runMoves(moves, step, stage);
  let lastProgressAtMs = scene.nowMs.peek();
  for (let next = run.next(); ; next = run.next()) {
    if (next.done) return next.value ? 'stuck' : 'done';
    const pause = next.value;
    if (pause.kind !== 'wait' || pause.for !== 'check' || controller.view.peek().warnings.length === 0)
      lastProgressAtMs = scene.nowMs.peek();
    if (scene.nowMs.peek() - lastProgressAtMs > WARNING_MS_MAX) return 'stuck';
    // Yield so that the caller can stop autoplay if the last input has completed the step.
    yield 0;
    if (pause.kind === 'typing') yield* typeLine(pause, context, isInstant);
    else if (pause.kind === 'wait') {
      if (!(yield* letTimePass(pause, context, isInstant))) return 'stopped';
    } else if (pause.kind === 'fault') {
      if (!isInstant) yield* pointAt(faultControl(pause.fault), context);
      controller.prepareFor(pause.fault);
      controller.paneSwitcher.show('cluster');
    } else if (isInstant) continue;
    else if (pause.kind === 'shown') yield READING_MS;
    else yield* pointAt(controlOf(pause.gesture), context);
  }
}
