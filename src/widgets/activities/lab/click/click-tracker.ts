/**
 * Tracks the learner's progress along a lab step's click path, and implements "Show me where" and "Do it for me". The
 * click path is the step's solution as a list of moves: clicks, commands, faults and waits.
 */
import { batch, effect, type Signal, signal, untracked } from '@preact/signals';
import type { Step } from '#course/exercise/exercise.ts';
import { stepPath, typedPath } from '#course/exercise/step-path.ts';
import { adaptMoveToLearner } from '#course/web-interface/adapt-move.ts';
import { tabOf } from '#course/web-interface/browser.ts';
import { makeGesture } from '#course/web-interface/make-gesture.ts';
import { nextGesture } from '#course/web-interface/next-gesture.ts';
import { isChange, isRunning, remainingMoves } from '#course/web-interface/open-moves.ts';
import type { ClickPathMove } from '#course/web-interface/path.ts';
import { isWebInterfaceUp } from '#course/web-interface/press.ts';
import { browserOf, showTab } from '../../../workbench/browser.ts';
import type { InputMode } from '../../../workbench/input-mode.ts';
import { type HasTime, runPageClock } from '../../../workbench/scene/page-clock.ts';
import type { ClusterScene } from '../../../workbench/scene/page-scenes.ts';
import type { TerminalController } from '../../../workbench/terminal/terminal-controller.ts';
import { clickTargetOf } from '../../../workbench/web-interface/click-target.ts';
import type { LabController } from '../lab-controller.ts';
import { paneOf } from '../pane-switcher.ts';
import type { LabView } from '../view.ts';
import { type Autoplay, type AutoplayContext, type AutoplayOutcome, autoplayMoves } from './autoplay.ts';
import { failureAdvice } from './failure.ts';
import { type Instruction, instructionFor } from './instruction.ts';
import { clickTexts } from './texts.ts';

/** A node's web interface, or a host's terminal. */
export interface HostView {
  readonly host: string;
  readonly isTerminal: boolean;
}

/** Reaching a control takes at most four navigations: tab, tree, page and row. */
const NAVIGATIONS_MAX = 4;

function hostViewOf(move: ClickPathMove): HostView[] {
  if (move.kind === 'line') return [];
  return [
    { host: (move.kind === 'click' ? move.click : move.command).host, isTerminal: move.kind === 'shell' },
  ];
}

export class ClickTracker {
  readonly activity: Signal<'showing' | 'doing' | undefined> = signal(undefined);
  /** The next instruction, or the outcome of "Do it for me". */
  readonly instruction: Signal<Instruction | undefined> = signal(undefined);
  /** The tab or terminal of the next move, if it is not the visible one. */
  readonly elsewhere: Signal<HostView | undefined> = signal(undefined);
  readonly failure: Signal<string | undefined> = signal(undefined);
  /** The first move that is still to be made. */
  next: ClickPathMove | undefined;
  readonly nextKind: Signal<'command' | 'fault' | 'wait' | undefined> = signal(undefined);
  /** The outcome of "Do it for me" in this step. */
  readonly ending: Signal<AutoplayOutcome | undefined> = signal(undefined);
  /** The learner's input mode. In Type mode every command is typed, and the view never switches automatically. */
  readonly mode: InputMode;
  readonly #place: AutoplayContext;
  readonly #paths = new Map<Step, readonly ClickPathMove[]>();
  readonly #seen = new Set<ClickPathMove>();
  /** The move that last opened a page for the learner to read, as long as that page is in view. */
  #reading: ClickPathMove | undefined;
  #autoplay: Autoplay | undefined;
  #dueMs = 0;
  /** The ids of the warnings that the learner has chosen to ignore. */
  #passedAdvice: readonly string[] = [];

  constructor(
    controller: LabController,
    scene: ClusterScene,
    terminalController: TerminalController,
    mode: InputMode = 'click',
  ) {
    this.mode = mode;
    this.#place = {
      controller,
      scene,
      terminals: terminalController,
      stage: clickTargetOf(scene, controller.lab.lang),
    };
  }

  /** The click path of the current step. */
  get moves(): readonly ClickPathMove[] {
    const step = this.#step;
    if (!step) return [];
    const moves =
      this.#paths.get(step) ??
      (this.mode === 'click' ? stepPath(step, this.#place.stage.world) : typedPath(step));
    this.#paths.set(step, moves);
    return moves;
  }

  /** The task text for Click mode. Drops its closing sentence about commands if no move uses the shell. */
  get task(): string {
    const task = this.#step?.task ?? '';
    if (this.moves.some(({ kind }) => kind === 'shell')) return task;
    return (
      task.split(new RegExp(clickTexts(this.#place.controller.lab.lang)('terminalSentencePattern')))[0] ??
      task
    );
  }

  /** Tracks the learner's actions until the returned function is called. Tests can replace `runClock`. */
  begin(runClock = runPageClock): () => void {
    const { controller, scene, terminals: terminalController } = this.#place;
    this.#showNextMove();
    let before = { view: controller.view.peek(), isPredicting: controller.isPredicting };
    const stops = [
      controller.view.subscribe((view) => {
        const { view: earlier, isPredicting } = before;
        before = { view, isPredicting: controller.isPredicting };
        if (view.isReady) this.#onView(earlier, view, isPredicting && !controller.isPredicting);
      }),
      scene.generation.subscribe(() => this.#forget()),
      effect(() => {
        for (const source of [
          scene.version,
          scene.pace,
          controller.view,
          browserOf(scene).state,
          terminalController.active,
        ])
          source.value;
        if (this.activity.value === 'showing') scene.nowMs.value;
        untracked(() => this.#follow());
      }),
      effect(() =>
        this.activity.value === 'doing'
          ? runClock((realMs, hasTime) => this.tick(realMs, hasTime))
          : undefined,
      ),
    ];
    return () => {
      for (const stop of stops) stop();
      this.stop();
    };
  }

  bringToFront({ host, isTerminal }: HostView): void {
    const { controller, scene, terminals: terminalController } = this.#place;
    if (isTerminal) {
      terminalController.choose(host);
      controller.paneSwitcher.show('terminal');
    } else {
      controller.paneSwitcher.prepare('cluster');
      showTab(scene, host);
    }
  }

  showWhere(): void {
    if (!this.#canHelp || this.activity.peek()) return;
    this.#place.controller.countHelp('hints');
    this.activity.value = 'showing';
    const host = this.instruction.peek()?.terminal;
    if (host !== undefined) this.bringToFront({ host, isTerminal: true });
  }

  /**
   * Shows the next move despite the step's warnings. Some warnings stay until the goal is met, and following the
   * click path resolves them.
   */
  showAnyway(): void {
    this.#passedAdvice = this.#place.controller.view.peek().warnings.map(({ id }) => id);
    this.#follow();
  }

  /** Navigates to the page of the next click, but stops early at a page that the learner should read. */
  openPage(): void {
    const reading = this.#reading;
    for (let count = 0; count < NAVIGATIONS_MAX; count++) {
      const gesture = this.instruction.peek()?.navigation;
      if (!gesture || (this.#reading && this.#reading !== reading)) return;
      makeGesture(this.#place.stage, gesture);
      this.#follow();
    }
  }

  /** Starts "Do it for me". All shell programs must have loaded. */
  doIt(isInstant: boolean): void {
    const { controller, scene, terminals: terminalController } = this.#place;
    const step = this.#step;
    if (!step || !this.#canHelp || this.#autoplay) return;
    controller.countHelp('solutions');
    if (scene.isInPast.peek()) scene.returnToPresent();
    this.#end();
    const moves = this.#openMoves().map((move) => this.#adaptMove(move));
    this.#autoplay = autoplayMoves(moves, step, this.#place, isInstant);
    this.#dueMs = 0;
    terminalController.onUserInput = () => this.stop();
    browserOf(scene).isScripted.value = true;
    this.instruction.value = { sentence: clickTexts(controller.lab.lang)('doing') };
    this.activity.value = 'doing';
  }

  stop(): void {
    this.#end(this.#autoplay && 'stopped');
  }

  /** Advances "Do it for me" by real time. Returns true if more work is already due. */
  tick(realMs: number, hasTime: HasTime = () => true): boolean {
    const { scene } = this.#place;
    this.#dueMs -= realMs;
    while (this.#autoplay && this.#dueMs <= 0 && !scene.pending.peek()) {
      if (!hasTime()) return true;
      const autoplay = this.#autoplay;
      // The batch stops reactions to an input from closing the generator while it is running.
      const next = batch(() => autoplay.next());
      if (autoplay !== this.#autoplay) break;
      if (next.done) this.#end(next.value);
      else this.#dueMs = next.value;
    }
    return false;
  }

  get #step(): Step | undefined {
    return untracked(() => this.#place.controller.step);
  }

  get #canHelp(): boolean {
    return !this.#place.controller.isPredicting && this.#step !== undefined;
  }

  get #hasWindow(): boolean {
    const { browser } = this.#place.stage;
    if (browser.front === undefined) return false;
    const { dialog, task, error, sent } = tabOf(browser, browser.front);
    return (dialog ?? task ?? error ?? sent) !== undefined;
  }

  #openMoves(): ClickPathMove[] {
    const { controller, stage } = this.#place;
    const { isReached, goals } = controller.view.peek();
    const { world, browser, text } = stage;
    const soFar = { world, browser, text, inputs: controller.inputs, seen: this.#seen, isAsking: isReached };
    const hasMetFirstGoal = goals[0]?.isMet === true;
    return remainingMoves(this.moves, {
      ...soFar,
      hasMetFirstGoal,
      hasMetGoals: isReached && goals.length > 0,
    });
  }

  #adaptMove(move: ClickPathMove): ClickPathMove {
    return adaptMoveToLearner(move, this.task, this.#place.stage);
  }

  #isInView(planned: ClickPathMove | undefined): boolean {
    const move = planned && this.#adaptMove(planned);
    if (move?.kind !== 'click' || isChange(move)) return false;
    const { browser, world, text } = this.#place.stage;
    return nextGesture(browser, move.click, world, text) === undefined;
  }

  #end(ending?: AutoplayOutcome): void {
    const { controller, scene, terminals: terminalController } = this.#place;
    const { marker, isScripted } = browserOf(scene);
    const text = clickTexts(controller.lab.lang);
    const { isReached, warnings } = controller.view.peek();
    const sentences = {
      done: text('answer'),
      stopped: text('stopped'),
      stuck: text(warnings.length > 0 ? 'stuck' : 'stuckAt'),
    };
    this.#autoplay?.return('stopped');
    this.#autoplay = undefined;
    terminalController.onUserInput = undefined;
    this.activity.value = undefined;
    this.ending.value = ending;
    this.instruction.value = ending && { sentence: sentences[ending] };
    marker.value = undefined;
    isScripted.value = false;
    if (ending && !isReached) scene.setPace('paused');
  }

  /** Clears the tracking state, which is stale after an undo or a change of step. */
  #forget(): void {
    this.#seen.clear();
    this.#passedAdvice = [];
    this.#reading = undefined;
    if (this.activity.peek() !== 'showing') this.#end();
  }

  #onView(before: LabView, view: LabView, hasPredicted: boolean): void {
    const hasMoved = view.stepIndex !== before.stepIndex || view.openIndex !== before.openIndex;
    if (hasMoved) {
      const wasPerforming = this.#autoplay !== undefined;
      this.#end();
      this.#forget();
      // The last click may still open a window, which must not take the focus from the result.
      browserOf(this.#place.scene).isScripted.value = wasPerforming;
    }
    if (hasPredicted || view.openIndex > before.openIndex) this.#showNextMove();
  }

  /** Switches to the view of the next move. A fault and the wait after it are shown in the cluster picture. */
  #showNextMove(): void {
    if (this.mode === 'type' || !this.#step) return;
    const { controller, stage } = this.#place;
    const move = this.#openMoves().find((open) => open.kind !== 'line' || isChange(open));
    const [front] = move ? hostViewOf(move) : [];
    if (front && (front.isTerminal || isWebInterfaceUp(stage.world, front.host))) this.bringToFront(front);
    else if (!front && paneOf(this.#step) === 'cluster' && this.#step.goals.length > 0)
      controller.paneSwitcher.show('cluster');
  }

  #follow(): void {
    const { controller, scene, stage, terminals: terminalController } = this.#place;
    if (!this.#autoplay && scene.pace.peek() === 'paused') browserOf(scene).isScripted.value = false;
    setIfChanged(this.failure, this.#canHelp ? failureAdvice(controller, stage.world) : undefined);
    let open = this.#canHelp ? this.#openMoves() : [];
    for (let [move] = open; move?.kind === 'click' && this.#isInView(move); [move] = open) {
      if (move.until && !move.until.isMet(stage.world)) break;
      this.#seen.add(move);
      this.#reading = move;
      open = this.#openMoves();
    }
    if (!this.#isInView(this.#reading)) this.#reading = undefined;
    const [front] = open.flatMap(hostViewOf);
    const { front: tab } = stage.browser;
    const isThere = front?.isTerminal
      ? tab === undefined && terminalController.active.peek() === front.host
      : tab === front?.host;
    setIfChanged(this.elsewhere, isThere ? undefined : front);
    terminalController.isExpected.value = open[0]?.kind === 'shell';
    const previous = this.next;
    this.next = open[0] && this.#adaptMove(open[0]);
    this.nextKind.value = this.next && this.#kindOf(this.next);
    if (this.activity.peek() === 'showing') this.#show(previous);
  }

  #kindOf(move: ClickPathMove): 'command' | 'fault' | 'wait' {
    if (move.kind === 'line') return move.line.kind === 'fault' ? 'fault' : 'wait';
    const isWatching =
      move.kind === 'click'
        ? this.#isInView(move)
        : move.command.stopWhen && isRunning(move.command, this.#place.stage.world);
    return isWatching ? 'wait' : 'command';
  }

  #show(previous: ClickPathMove | undefined): void {
    const { controller, scene, stage } = this.#place;
    const { lang } = controller.lab;
    const step = this.#step;
    if (!step) return;
    const sinceMs = Math.max(
      controller.history.marks.at(-1)?.atMs ?? 0,
      scene.run?.entries.at(-1)?.atMs ?? 0,
    );
    const situation = {
      lang,
      stage,
      step,
      view: controller.view.peek(),
      isPaused: scene.pace.peek() === 'paused',
      hasWaited: scene.nowMs.peek() - sinceMs >= step.timeoutMs,
      hasAdvice: controller.view.peek().warnings.some(({ id }) => !this.#passedAdvice.includes(id)),
    };
    const instruction = instructionFor(this.next, situation);
    const { sentence, control, terminal } = instruction;
    const prefix = this.#reading && this.next && !instruction.isAdvice ? `${clickTexts(lang)('read')} ` : '';
    setIfChanged(this.instruction, { ...instruction, sentence: prefix + sentence });
    setIfChanged(browserOf(scene).marker, control === undefined ? undefined : { control, style: 'frame' });
    const isReading = this.#reading !== undefined || this.#hasWindow || previous?.kind === 'shell';
    if (terminal !== undefined && previous !== this.next && !isReading)
      this.bringToFront({ host: terminal, isTerminal: true });
  }
}

/** Sets a signal only if its content differs, because most clock ticks change nothing and must not cause a render. */
function setIfChanged<T>(target: Signal<T>, value: T): void {
  if (JSON.stringify(value) !== JSON.stringify(target.peek())) target.value = value;
}
