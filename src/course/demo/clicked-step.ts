/** Plays a demo step in the web interface. Import this module lazily: it pulls in all dialogs. */
import { latestRequest } from '#shell/requests.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Step } from '../exercise/exercise.ts';
import type { RunOptions } from '../script/run.ts';
import type { ScriptLine } from '../script/script.ts';
import { findAction } from '../web-interface/actions/index.ts';
import {
  type Browser,
  controlOf,
  type Gesture,
  NEW_BROWSER,
  tabOf,
  withTab,
} from '../web-interface/browser.ts';
import { type ClickTarget, makeGesture } from '../web-interface/make-gesture.ts';
import { kindOf } from '../web-interface/menus.ts';
import { type ClickPathMove, clickPath } from '../web-interface/path.ts';
import { readDialog } from '../web-interface/press.ts';
import { runClicks } from '../web-interface/run.ts';
import type { ShellReason } from '../web-interface/shell-reasons.ts';
import { type Cue, type CuedRun, type Instructions, withTyping } from './instruction.ts';
import { typedCommands } from './typed-commands.ts';

/** The longest field value whose typing is animated. A longer value is pasted. */
const TYPED_LENGTH_MAX = 40;

/** The demo is about votes, which no page shows, so it types the command that prints them. */
function movesOf(lines: readonly ScriptLine[], world: ShellWorld): readonly ClickPathMove[] {
  return clickPath(lines, world).map((move) =>
    move.kind === 'click' && move.command.text === 'pvecm status'
      ? { kind: 'shell', command: move.command, reason: 'votes' }
      : move,
  );
}

/**
 * Returns a step's click paths. A step without commands is watched on the HA page of the node that verifies it, and
 * never switches to the Shell.
 */
function pathOf(
  step: Step,
  world: ShellWorld,
): Readonly<Record<'solution' | 'verify', readonly ClickPathMove[]>> {
  const verify = movesOf(step.verify ?? [], world);
  const host = typedCommands(step)[0]?.host;
  if (host === undefined || step.solution.some(({ kind }) => kind === 'command'))
    return { solution: movesOf(step.solution, world), verify };
  return {
    solution: clickPath([{ kind: 'command', host, text: 'ha-manager status' }, ...step.solution], world),
    verify: verify.filter(({ kind }) => kind !== 'shell'),
  };
}

/** Everything that is clicked or typed in a step, in order. */
export function stepMoves(step: Step, world: ShellWorld) {
  const { solution, verify } = pathOf(step, world);
  return [...solution, ...verify].filter((move) => move.kind !== 'line');
}

/** The view shown before or after a step, independent of how the demo got there. */
export interface StepView {
  readonly browser: Browser;
  readonly shellReason?: ShellReason;
}

export function viewBefore(step: Step, world: ShellWorld): StepView {
  const [first] = stepMoves(step, world);
  return { browser: { ...NEW_BROWSER, front: first?.kind === 'click' ? first.click.host : undefined } };
}

/** Returns the view after a step: its last page, with the task viewer or dialog that its last click opened. */
export function viewAfter(step: Step, world: ShellWorld): StepView {
  const last = stepMoves(step, world).at(-1);
  if (last?.kind !== 'click') return { browser: NEW_BROWSER, shellReason: last?.reason };
  const { host, resource, page, row, action: id } = last.click;
  const action = id === undefined ? undefined : findAction(id);
  const window = action && !action.request ? { action: action.id, resource, row } : undefined;
  return {
    browser: withTab({ ...NEW_BROWSER, front: host }, host, {
      resource,
      row,
      pages: page === undefined ? {} : { [kindOf(resource)]: page },
      task: action?.showsTask ? latestRequest(world)?.upid : undefined,
      dialog: window && { ...window, entered: {}, tab: 0, isAdvanced: false },
    }),
  };
}

/** Returns a gesture for each prefix of a typed value, to animate typing. Empty for a choice, a tick or a paste. */
function typingGestures({ browser, world, text }: ClickTarget, gesture: Gesture): readonly Gesture[] {
  const host = browser.front ?? '';
  const { dialog } = tabOf(browser, host);
  if (gesture.kind !== 'field' || !dialog || gesture.value.length > TYPED_LENGTH_MAX) return [];
  const fields = readDialog({ world, host, text }, dialog)?.filled?.form.fields;
  const kind = fields?.find(({ name }) => name === gesture.name)?.kind;
  if (kind !== 'text' && kind !== 'secret' && kind !== 'number') return [];
  const characters = [...gesture.value];
  return characters.map((_, length) => ({ ...gesture, value: characters.slice(0, length).join('') }));
}

type Cues = Generator<Cue, void, void>;

/** Turns the pauses of a click path into instructions that an audience can follow. */
class ClickedStep {
  readonly #stage: ClickTarget;
  /** The id of the last task for which playback paused to let the audience read the task viewer. */
  #readTask: string | undefined;
  #isPageRead = false;

  constructor(stage: ClickTarget) {
    this.#stage = stage;
  }

  *play(moves: readonly ClickPathMove[], options: RunOptions): CuedRun {
    const run = runClicks(moves, this.#stage, options);
    for (let next = run.next(); ; next = run.next()) {
      if (next.done) return next.value;
      const pause = next.value;
      if (pause.kind !== 'wait') yield* this.#readTaskViewer();
      if (pause.kind === 'gesture') yield* this.#point(pause.gesture);
      else if (pause.kind === 'shown') yield* this.#readPage();
      else {
        if (pause.kind === 'typing') yield* this.#openShell(moves, pause.line);
        yield pause;
      }
    }
  }

  /** Switches to the Shell for a typed command. Does nothing for an answer to a prompt. */
  *#openShell(moves: readonly ClickPathMove[], line: string): Cues {
    const move = moves.find((one) => one.kind === 'shell' && one.command.text === line);
    if (move?.kind !== 'shell') return;
    this.#isPageRead = false;
    this.#stage.browser = { ...this.#stage.browser, front: undefined };
    yield { kind: 'shell', reason: move.reason };
  }

  *#point(gesture: Gesture): Cues {
    const stage = this.#stage;
    this.#isPageRead = false;
    const { front } = stage.browser;
    const beginnings = typingGestures(stage, gesture);
    // The user may switch tabs without taking over the demo; the gesture must still go to the original tab.
    const returnToTab = () => {
      if (stage.browser.front !== front) stage.browser = { ...stage.browser, front };
    };
    yield { kind: 'point', control: controlOf(gesture) };
    for (const beginning of beginnings) {
      returnToTab();
      makeGesture(stage, beginning);
      yield { kind: 'fill' };
    }
    returnToTab();
  }

  *#readTaskViewer(): Cues {
    const { browser } = this.#stage;
    const { task } = tabOf(browser, browser.front ?? '');
    if (task === undefined || task === this.#readTask) return;
    this.#readTask = task;
    yield { kind: 'read', what: 'task' };
  }

  *#readPage(): Cues {
    if (!this.#isPageRead) yield { kind: 'read', what: 'page' };
    this.#isPageRead = true;
  }
}

/** Closes all dialogs, because values left in one would be mixed with the step's. */
function withoutWindows({ front, tabs }: Browser): Browser {
  const places = Object.entries(tabs).map(([host, { resource, row, pages }]) => [
    host,
    { resource, row, pages },
  ]);
  return { front, tabs: Object.fromEntries(places) };
}

/**
 * Yields the player's instructions for performing a step by clicks. `instructionsOf` does the same for typed
 * commands.
 */
export function* clickedInstructions(step: Step, stage: ClickTarget): Instructions {
  const { goals, timeoutMs } = step;
  const { solution, verify } = pathOf(step, stage.world);
  stage.browser = withoutWindows(stage.browser);
  const clicked = new ClickedStep(stage);
  const failure = yield* withTyping(clicked.play(solution, { goals, timeoutMs }));
  return failure ?? (yield* withTyping(clicked.play(verify, { timeoutMs })));
}
