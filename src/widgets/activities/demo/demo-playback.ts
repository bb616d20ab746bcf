/**
 * Plays a demo on the page in real time. Virtual time passes only while a step waits for the cluster, so the
 * result does not depend on typing speed, pauses or jumps.
 */
import { batch, effect, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { DemoPlan } from '#course/demo/plan.ts';
import type { DemoPlayer, PlayerSnapshot } from '#course/demo/player.ts';
import type { Step } from '#course/exercise/exercise.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import type { InputMode } from '../../workbench/input-mode.ts';
import type { HasTime } from '../../workbench/scene/page-clock.ts';
import { type ClusterScene, hasAllPrograms, loadAllPrograms } from '../../workbench/scene/page-scenes.ts';
import type { TerminalController } from '../../workbench/terminal/terminal-controller.ts';
import { catchUp } from './catch-up.ts';
import type { DemoPlaybackOptions } from './demo-playback-options.ts';
import {
  fitsChosenSteps,
  hasCommands,
  NOT_LOADED_STATUS,
  type Phase,
  type PlaybackSnapshot,
  type PlaybackStatus,
  shownIndex,
} from './model.ts';
import { openingOf } from './opening.ts';
import { Performer } from './performer.ts';
import { encodeOwnInputs, encodePosition, positionOf } from './position-link.ts';
import { adoptRun, createPlayer } from './scene-player.ts';
import { DemoScreen } from './screen.ts';
import { Seeker, type SeekProgress } from './seeker.ts';
import { statusOf } from './status.ts';
import { StepSelection } from './step-selection.ts';
import { ViewerChanges } from './viewer-changes.ts';

export class DemoPlayback {
  readonly play: Signal<PlaybackStatus> = signal(NOT_LOADED_STATUS);
  readonly selection: StepSelection;
  readonly canClick: boolean;
  readonly screen: DemoScreen;
  /** The playback speed. It scales real time only, so it never changes a result. */
  speed = 1;
  readonly #scene: ClusterScene;
  readonly #terminals: TerminalController;
  readonly #seeker: Seeker;
  readonly #performer: Performer;
  readonly #pausesBefore: string | undefined;
  readonly #changes: ViewerChanges;
  #player: DemoPlayer;
  /** The player state of the leading window; set only while another window plays the demo. */
  #elsewhere: PlayerSnapshot | undefined;

  constructor(
    steps: readonly Step[],
    scene: ClusterScene,
    terminal: TerminalController,
    options: DemoPlaybackOptions,
  ) {
    this.selection = new StepSelection(steps, options);
    this.canClick = options.canClick ?? true;
    this.screen = new DemoScreen(scene, terminal, options);
    this.#pausesBefore = options.pausesBefore;
    this.#scene = scene;
    this.#terminals = terminal;
    this.#seeker = new Seeker(scene, options.files);
    this.#player = createPlayer(this.selection.steps, this.#scene);
    this.#performer = new Performer(scene, this.screen, options.timeLapse);
    this.#changes = new ViewerChanges(scene);
    terminal.onUserInput = () => {
      if (this.#phase === 'running' || this.#player.state.kind === 'playing') this.takeOver();
      else this.screen.allowFocus();
    };
    effect(() => {
      void [scene.version.value, scene.nowMs.value];
      queueMicrotask(() => this.#detectUserChange());
    });
  }

  /** The playing time since the shown step began or, once it is done, since its result appeared. */
  get offsetMs(): ReadonlySignal<number> {
    return this.#performer.offsetMs;
  }

  get waitedMs(): number {
    return this.#performer.waitedMs;
  }

  /** Whether the run may contain the viewer's inputs, so that a position in the script cannot restore it. */
  get hasChanges(): boolean {
    return !this.#player.memory.isScripted;
  }

  get shown(): PlaybackSnapshot {
    return { play: this.play.value, memory: this.#elsewhere ?? this.#player.memory };
  }

  /** The current run, encoded for a link. */
  get savedRun(): string | undefined {
    return this.#scene.save();
  }

  /** The link fields that, together with the run, open the demo at this position. */
  get linkFields(): Fields {
    const position = positionOf(this.play.peek(), this.#player.memory);
    return {
      ...encodePosition(this.selection.steps, position),
      ...encodeOwnInputs(this.#scene.guard.positions),
    };
  }

  /** Mirrors the playback of another window. */
  follow({ play, memory }: PlaybackSnapshot): void {
    this.#elsewhere = memory;
    const isAtEnd = play.stepIndex >= this.selection.steps.length;
    this.play.value = { ...NOT_LOADED_STATUS, phase: isAtEnd ? 'done' : 'ready', ...play };
    // A demo that has not opened yet reports the default input mode instead of the chosen one.
    if (play.state.kind !== 'asleep') this.screen.choose(play.form ?? 'type');
  }

  /** Stops playing here, because another window takes the lead. */
  yieldLead(): void {
    this.#seeker.cancel();
    this.#player.pause();
  }

  /** Continues from the position that another window has reached, or else from the page's first step. */
  async takeLead(): Promise<void> {
    if (this.screen.loading) await this.screen.loading;
    if (this.#scene.isLed.peek()) return;
    const memory = this.#elsewhere;
    const { state, stepIndex, phase, shellReason } = this.play.peek();
    this.#elsewhere = undefined;
    if (!memory) return this.#scene.canUndo.peek() ? this.#publish() : this.jump(this.selection.from);
    this.#changes.claim(memory);
    // The other window reports a step before its first instruction.
    const isInStep = memory.isInStep || (phase === 'running' && state.kind === 'playing');
    this.#do(() => {
      this.#player.resume({ ...memory, isInStep });
      this.screen.shellReason = shellReason;
      // The audience has seen the step begin, so it must not be undone.
      if (isInStep) this.#show(state.kind === 'failed' ? 'ready' : this.#completeStep());
      else this.#performer.moveTo(phase);
    });
    if (!fitsChosenSteps({ state, stepIndex, phase }, this.selection.chosen))
      await this.jump(this.selection.from);
    else if (state.kind === 'seeking') await this.jump(stepIndex, phase === 'done');
  }

  /**
   * Starts playback on the scene's current run: either one restored from a link with these `fields`, or a fresh one
   * at the step that `opening` names.
   */
  async begin(fields?: Fields, form = this.screen.form, opening?: Fields): Promise<void> {
    this.screen.choose(form);
    if (this.screen.loading) {
      this.#seeker.announce(openingOf(this.selection.steps, opening)?.stepIndex ?? this.selection.from);
      this.#publish();
      await this.screen.loading;
    }
    this.#player = createPlayer(this.selection.steps, this.#scene);
    if (!fields) return this.open(opening);
    const { phase, session, ...adopted } = adoptRun(this.#player, this.#scene, fields, this.selection.from);
    this.#do(() => {
      this.#seeker.cancel();
      this.#show(phase);
      if (session) this.#terminals.choose(session);
    });
    if (!adopted.isTakenOver && !adopted.resumedAt) await this.returnToStep();
  }

  /** Seeks to the step named in the link fields, or to the first step. Used for links that contain no run. */
  open(fields?: Fields): Promise<void> {
    const opening = openingOf(this.selection.steps, fields);
    if (fields?.form === 'click' || fields?.form === 'type') this.screen.choose(fields.form);
    return this.seek(opening?.stepIndex ?? this.selection.from, opening?.phase === 'done');
  }

  /** Changes which steps are shown. A jump or a new run must follow. */
  chooseSteps(plan: DemoPlan): void {
    const { memory } = this.#player;
    this.#seeker.cancel();
    this.selection.choose(plan);
    this.#player = createPlayer(this.selection.steps, this.#scene);
    this.#player.resume({ ...memory, state: { kind: 'taken-over' }, isInStep: false });
  }

  /** Switches the input mode and shows the current step again. The viewer's own changes stay. */
  async chooseInputMode(form: InputMode): Promise<void> {
    if (form === this.screen.form) return;
    const { state } = this.#player;
    this.screen.choose(form);
    this.pause();
    await this.screen.loading;
    if (form !== this.screen.form) return;
    const { stepIndex, phase } = this.play.peek();
    const shownStart = this.#player.memory.marks[shownIndex({ stepIndex, phase })];
    if (this.#player.state.kind === 'taken-over') return this.#publish();
    if (phase === 'ready' && !this.#seeker.isSeeking) this.#do(() => this.#show('ready'));
    else if (!this.#seeker.isSeeking && this.#changes.hasInputsSince(shownStart))
      this.#do(() => {
        this.#player.resume(this.#player.memory);
        this.#show(phase === 'done' ? 'done' : 'ready');
      });
    else {
      // A link does not record the input mode of its last step.
      const hasResult = phase === 'done' && this.#player.hasResultOf(stepIndex - 1);
      if (hasResult && !this.#player.isScriptedUpTo(stepIndex)) this.#player.rewindFor(stepIndex - 1);
      await this.jump(stepIndex, phase === 'done');
    }
    if (state.kind === 'playing' && !this.#seeker.isSeeking)
      this.#do(() => this.#player.play(state.untilStepEnds));
  }

  /** Starts continuous playback. It pauses after skipped steps. */
  start(): void {
    if (this.#isBusy || !this.#isSceneReady || this.#scene.isLed.peek()) return;
    this.#do(() => this.#player.play());
  }

  pause(): void {
    this.#do(() => this.#player.pause());
  }

  /** Starts the next step, finishes a running one at once, or resumes the script after the user took over. */
  next(): void {
    const { kind } = this.#player.state;
    if (this.#isBusy || !this.#isSceneReady || kind === 'finished') return;
    if (kind === 'taken-over') this.handBack();
    else if (kind === 'failed') void this.returnToStep();
    else if (this.#phase === 'running' && !hasAllPrograms()) void this.#completeWhenLoaded();
    else if (this.#phase === 'running') this.#do(() => this.#show(this.#completeStep()));
    else if (this.#isAtSkippedStep) void this.jump(this.#player.stepIndex);
    else if (this.#phase === 'done' && this.#player.step?.id === this.#pausesBefore)
      this.#do(() => this.#show('ready'));
    else
      this.#do(() => {
        this.#player.play(true);
        this.#show('running');
      });
  }

  /** Shows the result of the step before the one on the screen. */
  back(): Promise<void> {
    const index = shownIndex(this.play.peek());
    const previous = this.selection.shownBefore(index);
    const restarts = previous === undefined || (index === this.selection.from && this.#phase !== 'ready');
    return restarts ? this.jump(index) : this.jump(previous + 1, true);
  }

  /**
   * Like `jump`, but always restores the scripted state, discarding even user changes that the script had continued
   * with. `offsetMs` is the playing time to add. The step's start is shown first, and its actions follow at once.
   */
  async seek(index: number, keepsResult = false, offsetMs = 0): Promise<void> {
    await this.jump(index, keepsResult, offsetMs);
    if (offsetMs > 0) await this.#catchUp();
  }

  /** Goes to the start of a step. `keepsResult` leaves the previous step on the screen. */
  async jump(index: number, keepsResult = false, offsetMs?: number): Promise<void> {
    if (this.screen.loading) await this.screen.loading;
    const target = keepsResult ? index : this.selection.firstShownFrom(index);
    const phase = keepsResult || target >= this.selection.steps.length ? 'done' : 'ready';
    const discardsChanges = offsetMs !== undefined;
    const update = (work: () => SeekProgress): void =>
      this.#do(() => this.#performer.showSeek(this.#player, work(), phase, offsetMs));
    const seek = { player: this.#player, target, keepsResult, discardsChanges, update };
    await this.afterConsent(() => this.#seeker.seek(seek), this.#seeker.firstLostPosition(seek));
  }

  /** Runs `act`, which discards the inputs from this position on. A viewer who keeps their own is left in control. */
  async afterConsent(act: () => unknown, from = 0): Promise<boolean> {
    const { guard } = this.#scene;
    if (guard.ask && guard.wouldLose({ from })) {
      this.#seeker.cancel();
      this.takeOver();
    }
    const isAgreed = await guard.afterConsent({ topic: 'demo', from }, act);
    if (!isAgreed) this.#publish();
    return isAgreed;
  }

  takeOver(): void {
    if (this.#player.state.kind === 'taken-over') return;
    this.screen.release();
    this.#do(() => this.#player.takeOver());
  }

  /** Continues the script with the user's changes, if the cluster still allows it. */
  handBack(): void {
    batch(() => {
      if (this.#scene.isInPast.peek()) this.#scene.returnToPresent();
      const isBetweenSteps = this.#phase !== 'running' || !hasCommands(this.#player.step);
      const result = this.#scene.guard.asScript(() => this.#player.handBack(isBetweenSteps));
      if (result.kind === 'astray') this.#publish(result);
      else this.#do(() => this.#show(this.#player.step ? 'ready' : 'done'));
    });
    if (this.#player.state.kind === 'paused' && this.#isAtSkippedStep) void this.jump(this.#player.stepIndex);
  }

  /** Discards the user's changes, or the step in progress. */
  returnToStep(): Promise<void> {
    return this.jump(this.play.peek().stepIndex, this.#phase === 'done');
  }

  /** Called by the page clock. Returns true if work is left. */
  tick(realMs: number, hasTime: HasTime = () => true): boolean {
    if (!this.#isSceneReady) this.pause();
    this.#detectUserChange();
    const canAct = () =>
      this.#player.state.kind === 'playing' && hasAllPrograms() && !this.#scene.pending.peek();
    batch(() => {
      if (this.#player.state.kind === 'playing') this.#performer.pass(realMs * this.speed);
      if (!canAct()) return;
      while (this.#performer.isDue && canAct() && hasTime()) this.#scene.guard.asScript(() => this.#act());
      this.#changes.accept();
    });
    return this.#performer.isDue && canAct();
  }

  get #phase(): Phase {
    return this.#performer.phase;
  }

  get #isBusy(): boolean {
    return this.#seeker.isSeeking || this.screen.loading !== undefined || this.#scene.guard.isAsking;
  }

  get #isAtSkippedStep(): boolean {
    return !this.selection.chosen.includes(this.#player.stepIndex);
  }

  /** Whether the scene accepts inputs, which it does not while loading or after a crash. */
  get #isSceneReady(): boolean {
    return this.#scene.status.peek() === 'ready';
  }

  /** Stops the script if the user has entered a command or fault, undone or rewound. */
  #detectUserChange(): void {
    if (this.#elsewhere || this.#seeker.isSeeking || this.#scene.isLed.peek()) return;
    const change = this.#changes.take();
    if (change) this.takeOver();
    if (change === 'earlier') this.#do(() => this.#player.forgetLaterMarks());
    if (change === 'input') this.#changes.startClock();
  }

  /** Performs a paused step up to the point that was sought. While the demo plays, `tick` does that. */
  #catchUp(): Promise<void> {
    const isPaused = () => !this.#isBusy && this.#isSceneReady && this.#player.state.kind === 'paused';
    return catchUp(
      () => this.#performer.isBehindSeek && isPaused(),
      (hasTime) =>
        this.#do(() => {
          this.#player.play(true);
          this.tick(0, hasTime);
          this.#player.pause();
        }),
    );
  }

  #completeStep(): Phase {
    return this.#player.completeStep() ? 'running' : 'done';
  }

  async #completeWhenLoaded(): Promise<void> {
    const play = this.play.peek();
    await loadAllPrograms();
    if (this.play.peek() === play) this.next();
  }

  #show(phase: Phase, offsetMs?: number): void {
    this.#performer.show(this.#player, phase, offsetMs);
  }

  #do(act: () => void): void {
    batch(() => {
      this.#player.clickedForm = this.screen.clickedForm;
      this.#scene.guard.asScript(act);
      if (this.#player.state.kind === 'playing') void loadAllPrograms();
      if (this.#player.state.kind !== 'taken-over') this.#changes.stopClock();
      this.#publish();
    });
  }

  #publish(astray?: PlaybackStatus['astray']): void {
    const isLast = this.#player.stepIndex - 1 === this.selection.chosen.at(-1);
    if (isLast && this.#phase === 'done' && !this.#seeker.isSeeking) this.#player.finishEarly();
    this.#changes.accept();
    this.play.value = {
      ...statusOf(this.#player.memory, this.#seeker.target, this.#phase, this.#scene.world, this.play.peek()),
      form: this.screen.form,
      shellReason: this.screen.shellReason,
      astray,
    };
  }

  #act(): void {
    if (this.#phase !== 'running' && this.#isAtSkippedStep) void this.jump(this.#player.stepIndex);
    else if (this.#performer.act(this.#player)) this.#publish();
  }
}
