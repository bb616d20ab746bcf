/**
 * The lab's controller: tracks the goals on the page's cluster, and shows each step's result until the learner
 * continues.
 */

import { batch, effect, type Signal, signal, untracked } from '@preact/signals';
import { Attempt, type History } from '#course/exercise/attempt.ts';
import type { LabEvent } from '#course/exercise/credit.ts';
import type { Exercise, Step } from '#course/exercise/exercise.ts';
import { NO_PROGRESS, type Progress, readProgress, writeProgress } from '#course/exercise/progress.ts';
import { repairsFor } from '#course/exercise/repairs.ts';
import { findSlip } from '#course/exercise/step-commands.ts';
import type { HelpKind } from '#course/progress/help.ts';
import type { Answer } from '#course/quiz/grade.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import type { SavedRun } from '#course/run/saved-run.ts';
import type { ScriptFailure } from '#course/script/run.ts';
import { commandsOf } from '#course/script/script.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { Input } from '#simulator/kernel/types.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { isLearnerInput } from '../../workbench/scene/inputs.ts';
import { RUN_FIELD } from '../../workbench/scene/linked-run.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { scriptTargetOf } from '../../workbench/scene/script-target.ts';
import { TaskRunner } from '../../workbench/scene/task-runner.ts';
import type { TerminalController } from '../../workbench/terminal/terminal-controller.ts';
import { chooseTerminal } from './choose-terminal.ts';
import { LabClock } from './clock.ts';
import { PaneSwitcher, paneOf } from './pane-switcher.ts';
import { verifySaved } from './verify-saved.ts';
import { type Demonstration, INITIAL_LAB_VIEW, type LabView } from './view.ts';

export class LabController {
  readonly lab: Exercise;
  readonly view: Signal<LabView> = signal(INITIAL_LAB_VIEW);
  readonly paneSwitcher: PaneSwitcher;
  readonly clock: LabClock;
  readonly #scene: ClusterScene;
  readonly #terminals: TerminalController;
  readonly #run: Attempt;
  readonly #report: (event: LabEvent) => void;
  readonly #verifier = new TaskRunner();
  /**
   * The learner's run, set aside while the controller demonstrates a common mistake or the recovery from it. `saved` is
   * the run encoded for a link.
   */
  #own: { readonly run: SavedRun; readonly saved: string } | undefined;
  #isReturning = false;

  /** `report` receives the learner's actions on this page, but not progress restored from a link. */
  constructor(
    lab: Exercise,
    scene: ClusterScene,
    terminal: TerminalController,
    report: (event: LabEvent) => void = () => {},
  ) {
    this.#report = report;
    this.lab = lab;
    this.#terminals = terminal;
    this.#scene = scene;
    this.#run = new Attempt(lab, scriptTargetOf(scene));
    this.paneSwitcher = new PaneSwitcher(scene);
    this.clock = new LabClock(scene, () => this.#openStep());
  }

  /**
   * Watches the scene until the returned function is called. `linked` returns the link fields that the scene's run
   * was opened with. `handOver` returns true if a new run belongs to another revision of the lab, so that another
   * controller takes over.
   */
  begin(linked: () => Fields | undefined = () => undefined, handOver?: () => boolean): () => void {
    const hasProgress = (): boolean => {
      const { stepIndex, settled, aside } = this.view.peek();
      return stepIndex > 0 || settled.length > 0 || aside !== undefined;
    };
    this.#scene.guard.otherWork.add(hasProgress);
    const stops = [
      () => this.#scene.guard.otherWork.delete(hasProgress),
      this.#scene.runs.subscribe(() => this.#onRun(linked(), handOver)),
      effect(() => {
        this.#scene.version.value;
        this.#scene.generation.value;
        // Track the clock too: some changes, such as a ZFS transaction group, do not increment `version`.
        this.#scene.nowMs.value;
        untracked(() => this.#update());
      }),
      this.clock.watch(),
      // An open task viewer or error dialog would refer to an action that was undone.
      this.#scene.onTakeBack(() => this.paneSwitcher.closeWindows()),
    ];
    return () => {
      for (const stop of stops) stop();
      this.#verifier.abort();
    };
  }

  /** The step that the learner works on. Undefined while a result or a demonstration is shown. */
  get step(): Step | undefined {
    const { isReady, stepIndex, openIndex, aside } = this.view.value;
    return isReady && !aside && openIndex === stepIndex ? this.lab.steps[stepIndex] : undefined;
  }

  /** The question that is being asked. */
  get question(): LocalQuestion | undefined {
    const { questions, settled } = this.view.value;
    return this.step && questions.find(({ id }) => !settled.includes(id));
  }

  /** Whether the step still waits for the learner's prediction. */
  get isPredicting(): boolean {
    const { predicted, outcome } = this.view.value;
    const { step, lab } = this;
    return (
      lab.kind === 'lab' && step?.prediction !== undefined && predicted[step.id] === undefined && !outcome
    );
  }

  get history(): History {
    return this.#run.history;
  }

  /** Virtual time and inputs that the finished steps took. */
  get taken(): { readonly ms: number; readonly inputs: number } {
    const { marks } = this.history;
    const [first, last] = [marks[0], marks.at(-1)];
    if (!first || !last) return { ms: 0, inputs: 0 };
    const entries = (this.#own?.run ?? this.#scene.run)?.entries.slice(first.position, last.position) ?? [];
    return {
      ms: last.atMs - first.atMs,
      inputs: entries.filter(({ input }) => isLearnerInput(input)).length,
    };
  }

  /**
   * The learner's progress, encoded as fields for the lab's link; undefined while saved progress is still being
   * verified.
   */
  get fields(): Fields | undefined {
    const view = this.view.peek();
    if (!view.isReady) return undefined;
    const startMs = this.#scene.startMs.peek();
    const marks = this.history.marks.map((mark) => ({ ...mark, atMs: mark.atMs - startMs }));
    const progress = { ...view, marks, step: view.stepIndex, result: view.openIndex, answered: view.settled };
    const fields = { ...writeProgress(progress, this.lab), revision: String(this.lab.revision) };
    return this.#own ? { ...fields, [RUN_FIELD]: this.#own.saved } : fields;
  }

  /** The inputs since the current step began. */
  get inputs(): readonly Input[] {
    return this.#inputsIn(this.#stepStart);
  }

  /**
   * Undoes the learner's extra faults that would stop a step's repair button from working. `button` is the repair to
   * be applied. A power-on keeps the current step's faults, because a node may be unplugged on purpose just before it
   * starts.
   */
  prepareFor(button: Fault): void {
    const inputs = this.#inputsIn(0, button.kind === 'heal' ? undefined : this.#stepStart);
    for (const fault of repairsFor(button, this.lab, inputs))
      this.#scene.apply({ kind: 'hardware.fault', fault });
  }

  /** Injects the fault of one of the step's buttons. */
  inject(fault: Fault): void {
    this.paneSwitcher.show('cluster');
    this.prepareFor(fault);
    this.#scene.apply({ kind: 'hardware.fault', fault });
  }

  /** Runs the clock. For a step without commands, also shows the cluster picture. */
  wait(): void {
    if (this.lab.kind === 'lab' && commandsOf(this.step?.solution ?? []).length === 0)
      this.paneSwitcher.show('cluster');
    this.clock.wait();
  }

  /**
   * Moves from a finished step's result to the next step, and only then applies that step's setup, such as its fault.
   */
  next(): void {
    if (!this.#isHeld) return;
    if (!this.#lacksSetup) this.#openNextStep(false);
    else
      void this.#scene.guard.afterConsent({ topic: 'experiments', from: this.#stepStart }, () =>
        this.#openNextStep(true),
      );
  }

  #openNextStep(hasSetup: boolean): void {
    if (!this.#isHeld) return;
    batch(() => {
      if (this.#scene.isInPast.peek()) this.#scene.returnToPresent();
      this.#change({ openIndex: this.view.peek().openIndex + 1 });
      const { step } = this;
      if (step && hasSetup) this.#setUpStep();
      if (!step) this.paneSwitcher.closeWindows();
      else if (this.lab.kind === 'lab') this.paneSwitcher.open(step);
      chooseTerminal(this.#terminals, this.lab, step, this.#scene.world);
      this.#update();
      const { openIndex, early = [] } = this.view.peek();
      const opened = this.lab.steps[openIndex];
      if (opened?.goals.length && this.#isHeld) this.#change({ early: [...early, opened.id] });
    });
    this.#report({ kind: 'continued' });
  }

  showHint(): void {
    this.#report({ kind: 'hints' });
    this.#change({ hints: this.view.peek().hints + 1 });
  }

  /** Counts a use of help, except during a demonstration. */
  countHelp(kind: HelpKind): void {
    if (!this.view.peek().aside) this.#report({ kind });
  }

  /** Records the learner's prediction for the current step. `option` is '' if they skip it. */
  predict(option: string): void {
    this.#change({ predicted: { ...this.view.peek().predicted, [this.#run.step?.id ?? '']: option } });
    this.#report({ kind: 'predicted' });
    if (this.step) this.paneSwitcher.open(this.step);
  }

  /** Records a correct answer to a question. */
  settle(question: string, answer?: Answer): void {
    this.#report({ kind: 'done', step: this.#run.step?.id ?? '', question, answer });
    this.#run.markAnswered(question);
    this.#update();
  }

  resetStep(afterwards?: () => void): void {
    void this.#scene.guard.afterConsent({ topic: 'step', from: this.#stepStart }, () => {
      if (this.#scene.mark().position > this.#stepStart) this.countHelp('resets');
      this.paneSwitcher.closeWindows();
      this.#run.resetStep();
      this.#scene.setPace('paused');
      afterwards?.();
    });
  }

  revealAnswer(): void {
    this.#report({ kind: 'solutions' });
    this.#change({ revealed: this.question?.id });
  }

  showMistake(): void {
    this.#show('mistake', this.lab.mistake?.step, () => this.#run.makeMistake());
  }

  showRecovery(): void {
    this.#show('way-back', this.lab.mistake?.wayBack, () => this.#run.takeWayBack());
  }

  /** Ends the demonstration and restores the learner's own run. */
  async restoreLearnerRun(): Promise<void> {
    if (!this.#own || this.#isReturning) return;
    this.#isReturning = true;
    await this.#scene.play(this.#own.run);
    this.#isReturning = false;
  }

  get #stepStart(): number {
    return this.history.marks.at(-1)?.position ?? 0;
  }

  get #isHeld(): boolean {
    return this.view.peek().openIndex < this.#run.stepIndex;
  }

  /**
   * Whether the current step's setup has yet to be applied: when the step begins, or after a reset or undo reverted
   * part of it.
   */
  get #lacksSetup(): boolean {
    const needed = this.#run.step?.setup?.filter(({ kind }) => kind !== 'advance') ?? [];
    if (this.#isHeld) return needed.length > 0;
    return needed.some(({ kind }, index) => this.inputs.filter(isLearnerInput)[index]?.kind !== kind);
  }

  /** Begins the step again with its setup. Any inputs that this discards follow a setup that was partly undone. */
  #setUpStep(): void {
    this.#scene.guard.release(this.#stepStart);
    this.#scene.guard.asScript(() => this.#run.setUpStep());
  }

  #inputsIn(from: number, to?: number): readonly Input[] {
    return this.#scene.run?.entries.slice(from, to).map(({ input }) => input) ?? [];
  }

  #openStep(): Step | undefined {
    const { isReady, aside } = this.view.peek();
    const step = isReady && !aside && !this.#run.evaluate().isReached ? this.#run.step : undefined;
    // A command run while a step's result is still shown must not start the next step's long wait.
    return step && this.#isHeld ? { ...step, waitMs: undefined } : step;
  }

  #onRun(fields: Fields | undefined, handOver?: () => boolean): void {
    this.#own = undefined;
    if (this.#isReturning) {
      this.#change({ aside: undefined, hasFailed: undefined });
      this.#update();
      return;
    }
    this.#verifier.abort();
    this.view.value = INITIAL_LAB_VIEW;
    if (handOver?.()) return;
    const { run } = this.#scene;
    if (fields && run) {
      const progress = readProgress(fields, this.lab);
      void this.#verifier.run(verifySaved(this.lab, this.#scene.start, run, progress), (history) =>
        this.#resume(history, progress),
      );
    } else {
      this.#run.begin();
      this.#resume(this.#run.history, NO_PROGRESS);
    }
  }

  #resume(history: History, { step, result = step, answered, hints, predicted, early }: Progress): void {
    this.#run.resume(history);
    const { stepIndex } = this.#run;
    const isSetBack = stepIndex < step;
    if (!isSetBack) for (const question of answered) this.#run.markAnswered(question);
    const openIndex = Math.min(result, stepIndex);
    const open = this.lab.steps[openIndex];
    if (open) this.paneSwitcher.prepare(paneOf(open));
    chooseTerminal(this.#terminals, this.lab, open, this.#scene.world);
    this.#change({ early, predicted, isSetBack, hints: isSetBack ? 0 : hints });
    this.#change({ isReady: true, stepIndex, openIndex });
    this.#update({ isOpening: true });
  }

  #show(aside: Demonstration, step: Step | undefined, play: () => ScriptFailure | undefined): void {
    const { run } = this.#scene;
    if (!run || this.#scene.status.peek() !== 'ready') return;
    this.#own ??= { run, saved: this.#scene.save() ?? '' };
    this.#scene.guard.release();
    batch(() => {
      this.#change({ aside });
      this.paneSwitcher.show(step ? paneOf(step) : 'cluster');
      if (this.#scene.guard.asScript(play)) this.#change({ hasFailed: true });
      this.#terminals.choose(commandsOf(step?.solution ?? []).at(-1)?.host ?? this.#terminals.active.peek());
    });
    this.#scene.setPace('paused');
  }

  #update({ isOpening = false } = {}): void {
    const before = this.view.peek();
    if (!before.isReady) return;
    // Neither a demonstration nor viewing an earlier time finishes or reopens a step.
    const isLive = before.aside === undefined && !this.#scene.isInPast.peek();
    if (isLive) this.#run.syncAfterRewind();
    let state = this.#run.evaluate();
    if (isLive && state.isReached) {
      if (!before.isReached && !isOpening) this.clock.windDown();
      for (let { step } = this.#run; step && !this.#lacksSetup && this.#run.advance(); { step } = this.#run) {
        if (!isOpening) this.#report({ kind: 'done', step: step.id });
        state = this.#run.evaluate();
      }
    }
    if (isLive && !this.#isHeld && this.#lacksSetup && !this.#scene.pending.peek()) {
      batch(() => this.#setUpStep());
      state = this.#run.evaluate();
    }
    const { stepIndex, settled, step } = this.#run;
    const { world } = this.#scene;
    this.#change({
      slip: step && world && this.lab.kind === 'lab' ? findSlip(step, this.inputs, world) : undefined,
      early: before.early?.filter((id) => this.lab.steps.findIndex((one) => one.id === id) < stepIndex),
      stepIndex,
      settled,
      openIndex: Math.min(before.openIndex, stepIndex),
      outcome: undefined,
      ...state,
      ...(stepIndex === before.stepIndex ? {} : { hints: 0, revealed: undefined, isSetBack: false }),
    });
  }

  /** Updates the view only if its content changes, so that most clock ticks do not re-render the task pane. */
  #change(change: Partial<LabView>): void {
    const next = { ...this.view.peek(), ...change };
    if (JSON.stringify(next) !== JSON.stringify(this.view.peek())) this.view.value = next;
  }
}
