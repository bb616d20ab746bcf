/** Plays a click path. Like the script runner, it applies inputs and leaves the timing to its caller. */
import { findRequest } from '#shell/requests.ts';
import { type Pause, type RunOptions, runScript, type ScriptFailure } from '../script/run.ts';
import type { Condition, ScriptLine } from '../script/script.ts';
import { contextOf, isEnabled } from './action.ts';
import { findAction } from './actions/index.ts';
import { controlOf, type Gesture, tabOf } from './browser.ts';
import { type ClickTarget, makeGesture } from './make-gesture.ts';
import { nextGesture } from './next-gesture.ts';
import type { ClickPathMove } from './path.ts';
import { isWebInterfaceUp, withResponses } from './press.ts';

/**
 * A point at which playback yields: `gesture` before a gesture is made, and `shown` after a page or window was opened
 * for reading.
 */
export type ClickPause =
  Pause | { readonly kind: 'gesture'; readonly gesture: Gesture } | { readonly kind: 'shown' };
export type ClickRun = Generator<ClickPause, ScriptFailure | undefined, void>;

type ClickMove = ClickPathMove & { readonly kind: 'click' };

/** The limit on gestures for one click, which is more than the longest wizard needs. */
const GESTURES_MAX = 60;

function waitFor(stage: ClickTarget, condition: Condition, options: RunOptions): ClickRun {
  return runScript([{ kind: 'until', conditions: [condition] }], stage, options);
}

/**
 * Whether a click can be made: its resource is in the tree and its button is enabled. That can take a moment after
 * the previous click.
 */
export function isReady({ world, text }: ClickTarget, { click }: ClickMove): boolean {
  if (!isWebInterfaceUp(world, click.host)) return false;
  const action = click.action === undefined ? undefined : findAction(click.action);
  const context = contextOf({ world, host: click.host, text }, click);
  if (click.resource.includes('/') && !context.selected) return false;
  return !action || isEnabled(action, context);
}

function* playClick(stage: ClickTarget, move: ClickMove, options: RunOptions): ClickRun {
  const { click, command } = move;
  const line = `${command.host}# ${command.text}`;
  const unready = yield* waitFor(stage, { text: line, isMet: () => isReady(stage, move) }, options);
  if (unready) return unready;
  let last = '';
  for (let count = 0; count < GESTURES_MAX; count++) {
    const gesture = nextGesture(stage.browser, click, stage.world, stage.text);
    if (!gesture) {
      yield { kind: 'shown' };
      return undefined;
    }
    last = controlOf(gesture);
    yield { kind: 'gesture', gesture };
    const before = stage.browser;
    const number = makeGesture(stage, gesture);
    if (number !== undefined) {
      const hasEnded = () => {
        stage.browser = withResponses(stage.browser, stage.world, stage.text);
        return findRequest(stage.world, number)?.exitCode !== undefined;
      };
      return yield* waitFor(stage, { text: line, isMet: hasEnded }, options);
    }
    const isCopy = gesture.kind === 'submit' && stage.browser.copied !== undefined;
    const { dialog, error } = tabOf(stage.browser, click.host);
    const earlier = tabOf(before, click.host);
    // A new error window ends the click without failing the script, just as a failing command would.
    const hasFailed = error !== undefined && earlier.error === undefined;
    if (hasFailed || (isCopy && dialog === earlier.dialog)) return undefined;
  }
  return { kind: 'check', reasons: [`${line} (${last})`] };
}

/**
 * Plays the moves and waits for the goals. Consecutive script lines go to the script runner together, because an
 * answer belongs to the command before it.
 */
export function* runClicks(
  moves: readonly ClickPathMove[],
  stage: ClickTarget,
  options: RunOptions = {},
): ClickRun {
  const { goals, ...each } = options;
  let lines: ScriptLine[] = [];
  for (const move of moves) {
    if (move.kind !== 'click') {
      lines.push(move.kind === 'shell' ? move.command : move.line);
      continue;
    }
    const failure =
      (yield* runScript(lines, stage, each)) ??
      (yield* playClick(stage, move, each)) ??
      (move.until && (yield* waitFor(stage, move.until, each)));
    if (failure) return failure;
    lines = [];
  }
  return yield* runScript(lines, stage, { ...each, goals: goals ?? [] });
}
