/**
 * Plays a demo on the page in real time. Virtual time passes only while a step waits for the cluster, so the
 * result does not depend on typing speed, pauses or jumps.
 */
import { batch, effect, type Signal, signal } from '@preact/signals';
import { type DemoPlayer, type PlayerSnapshot, POLL_MS } from '../../../course/demo/player.ts';
import type { Step } from '../../../course/exercise/exercise.ts';
import { measurePowerCut } from '../../../course/exercise/facts/power-cut.ts';
import type { RunMark } from '../../../course/script/target.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import type { InputMode } from '../../workbench/input-mode.ts';
import type { HasTime } from '../../workbench/scene/page-clock.ts';
import { type ClusterScene, hasAllPrograms, loadAllPrograms } from '../../workbench/scene/page-scenes.ts';
import { speedOf } from '../../workbench/speed.ts';
import type { TerminalController } from '../../workbench/terminal/terminal-controller.ts';
import type { DemoPlaybackOptions } from './demo-playback-options.ts';
import {
  fitsChosenSteps,
  hasCommands,
  NOT_LOADED_STATUS,
  type PlaybackSnapshot,
  type PlaybackStatus,
  shownIndex,
} from './model.ts';
import { openingOf } from './opening.ts';
import { encodePosition } from './position-link.ts';
import { readingMs } from './reading-time.ts';
import { adoptRun, createPlayer, isSameMark } from './scene-player.ts';
import { DemoScreen } from './screen.ts';
import { Seeker, type SeekProgress } from './seeker.ts';
import { StepSelection } from './step-selection.ts';

/** The maximum real time that playback makes up after the page was busy. */
const BACKLOG_MAX_MS = 250;

export class DemoPlayback {
  readonly play: Signal<PlaybackStatus> = signal(NOT_LOADED_STATUS);
  readonly selection: StepSelection;
  readonly canClick: boolean;
  readonly screen: DemoScreen;
  readonly #scene: ClusterScene;
  readonly #terminals: TerminalController;
  readonly #seeker: Seeker;
  #player: DemoPlayer;
  #phase = NOT_LOADED_STATUS.phase;
  #dueMs = 0;
  /** The run's position after the script's last action. Any difference from it was caused by the user. */
  #seen: RunMark;
  #hasStartedClock = false;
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
    this.#scene = scene;
    this.#terminals = terminal;
    this.#seeker = new Seeker(scene, options.files);
    this.#player = createPlayer(this.selection.steps, this.#scene);
    this.#seen = scene.mark();
    terminal.onUserInput = () => {
      if (this.#phase === 'running' || this.#player.state.kind === 'playing') this.takeOver();
      else this.screen.allowFocus();
    };
    effect(() => {
      void [scene.version.value, scene.nowMs.value];
      queueMicrotask(() => this.#detectUserChange());
    });
    this.#publish();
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
    const play = this.play.peek();
    const isTakenOver = play.state.kind === 'taken-over';
    return encodePosition(this.selection.steps, { ...play, isTakenOver, marks: this.#player.memory.marks });
  }

  /** Mirrors the playback of another window. */
  follow({ play, memory }: PlaybackSnapshot): void {
    this.#elsewhere = memory;
    const isAtEnd = play.stepIndex >= this.selection.steps.length;
    this.play.value = { ...NOT_LOADED_STATUS, phase: isAtEnd ? 'done' : 'ready', ...play };
    this.screen.choose(play.form ?? 'type');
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
    // The other window reports a step before its first instruction.
    const isInStep = memory.isInStep || (phase === 'running' && state.kind === 'playing');
    this.#do(() => {
      this.#player.resume({ ...memory, isInStep });
      this.screen.shellReason = shellReason;
      if (isInStep) this.#show('ready');
      else this.#phase = phase;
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
    const { phase, isTakenOver, session } = adoptRun(this.#player, this.#scene, fields, this.selection.from);
    this.#do(() => {
      this.#seeker.cancel();
      this.#show(phase);
      if (session) this.#terminals.choose(session);
    });
    if (!isTakenOver) await this.returnToStep();
  }

  /** Seeks to the step named in the link fields, or to the first step. Used for links that contain no run. */
  open(fields?: Fields): Promise<void> {
    const opening = openingOf(this.selection.steps, fields);
    if (fields?.form === 'click' || fields?.form === 'type') this.screen.choose(fields.form);
    return this.seek(opening?.stepIndex ?? this.selection.from, opening?.phase === 'done');
  }

  /** Changes which steps are shown. A jump or a new run must follow. */
  chooseSteps(ids: DemoPlaybackOptions['chosen']): void {
    const { memory } = this.#player;
    this.#seeker.cancel();
    this.selection.choose(ids);
    this.#player = createPlayer(this.selection.steps, this.#scene);
    this.#player.resume({ ...memory, state: { kind: 'taken-over' }, isInStep: false });
  }

  /** Switches the input mode and shows the current step again. The user's own changes stay until the script resumes. */
  async chooseInputMode(form: InputMode): Promise<void> {
    if (form === this.screen.form) return;
    const { state } = this.#player;
    this.screen.choose(form);
    this.pause();
    await this.screen.loading;
    if (form !== this.screen.form) return;
    const { stepIndex, phase } = this.play.peek();
    if (this.#player.state.kind === 'taken-over') return this.#publish();
    if (phase === 'ready' && !this.#seeker.isSeeking) this.#do(() => this.#show('ready'));
    else {
      // A link does not record the input mode of its last step.
      if (
        phase === 'done' &&
        this.#player.hasResultOf(stepIndex - 1) &&
        !this.#player.isScriptedUpTo(stepIndex)
      )
        this.#player.rewindFor(stepIndex - 1);
      await this.jump(stepIndex, phase === 'done');
    }
    if (state.kind === 'playing' && !this.#seeker.isSeeking)
      this.#do(() => this.#player.play(state.untilStepEnds));
  }

  /** Starts continuous playback. It pauses after skipped steps. */
  start(delayMs = 0): void {
    if (this.#isBusy || !this.#isSceneReady || this.#scene.isLed.peek()) return;
    this.#do(() => this.#player.play());
    this.#dueMs = delayMs;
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
    else if (this.#phase === 'running') this.#do(() => this.#completeStep());
    else if (this.#isAtSkippedStep) void this.jump(this.#player.stepIndex);
    else
      this.#do(() => {
        this.#player.play(true);
        this.#show('running');
      });
  }

  /** Shows the result of the step before the one on the screen. */
  back(): Promise<void> {
    const index = shownIndex(this.play.peek());
    const previous = this.selection.chosen.findLast((one) => one < index);
    const restarts = previous === undefined || (index === this.selection.from && this.#phase !== 'ready');
    return restarts ? this.jump(index) : this.jump(previous + 1, true);
  }

  /**
   * Like `jump`, but always restores the scripted state, discarding even user changes that the script had continued
   * with.
   */
  seek(index: number, keepsResult = false): Promise<void> {
    return this.jump(index, keepsResult, true);
  }

  /** Goes to the start of a step. `keepsResult` leaves the previous step on the screen. */
  async jump(index: number, keepsResult = false, discardsChanges = false): Promise<void> {
    if (this.screen.loading) await this.screen.loading;
    const target = keepsResult ? index : this.selection.firstShownFrom(index);
    const phase = keepsResult || target >= this.selection.steps.length ? 'done' : 'ready';
    const update = (work: () => SeekProgress): void =>
      this.#do(() => {
        const progress = work();
        if (progress === 'seeking') this.#phase = phase;
        else if (progress === 'abandoned') this.#phase = 'ready';
        else this.#show(progress === 'failed' ? 'running' : phase);
      });
    await this.#seeker.seek({ player: this.#player, target, keepsResult, discardsChanges, update });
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
      const result = this.#player.handBack(this.#phase !== 'running' || !hasCommands(this.#player.step));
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
    if (!hasAllPrograms() || this.#scene.pending.peek()) return false;
    this.#dueMs = Math.max(-BACKLOG_MAX_MS, this.#dueMs - realMs);
    const isDue = () => this.#dueMs <= 0 && this.#player.state.kind === 'playing';
    batch(() => {
      while (isDue() && hasTime()) this.#step();
      this.#seen = this.#scene.mark();
    });
    return isDue();
  }

  get #isBusy(): boolean {
    return this.#seeker.isSeeking || this.screen.loading !== undefined;
  }

  get #isAtSkippedStep(): boolean {
    return !this.selection.chosen.includes(this.#player.stepIndex);
  }

  /** Whether the scene accepts inputs, which it does not while loading or after a crash. */
  get #isSceneReady(): boolean {
    return this.#scene.status.peek() === 'ready';
  }

  /**
   * Stops the script if the user has entered a command or fault, undone or rewound. The first input also starts the
   * clock, to show its effect.
   */
  #detectUserChange(): void {
    const scene = this.#scene;
    const now = scene.mark();
    if (this.#elsewhere || this.#seeker.isSeeking || scene.isLed.peek() || isSameMark(now, this.#seen))
      return;
    const isEarlier = now.position < this.#seen.position || now.atMs < this.#seen.atMs;
    const isInput = now.position > this.#seen.position && now.atMs === this.#seen.atMs;
    this.#seen = now;
    this.takeOver();
    if (isEarlier) this.#do(() => this.#player.forgetLaterMarks());
    if (!isInput || this.#hasStartedClock) return;
    this.#hasStartedClock = true;
    scene.setPace(speedOf(scene).peek());
  }

  async #completeWhenLoaded(): Promise<void> {
    const play = this.play.peek();
    await loadAllPrograms();
    if (this.play.peek() === play) this.next();
  }

  #completeStep(): void {
    this.#show(this.#player.completeStep() ? 'running' : 'done');
  }

  #show(phase: PlaybackStatus['phase']): void {
    this.#phase = phase;
    this.screen.showStep(
      this.selection.steps[shownIndex({ stepIndex: this.#player.stepIndex, phase })],
      phase,
    );
  }

  #do(act: () => void): void {
    batch(() => {
      this.#player.clickedForm = this.screen.clickedForm;
      act();
      if (this.#player.state.kind === 'playing') void loadAllPrograms();
      if (this.#player.state.kind !== 'taken-over') {
        this.#scene.setPace('paused');
        this.#hasStartedClock = false;
      }
      this.#dueMs = 0;
      this.#publish();
    });
  }

  #publish(astray?: PlaybackStatus['astray']): void {
    const { state, index, marks } = this.#player.memory;
    const { world } = this.#scene;
    const position = { stepIndex: this.#seeker.target ?? index, phase: this.#phase };
    const start = marks.findLast((mark, step) => mark && step <= shownIndex(position));
    // The user's experiments must not change the outage that the script measured.
    const savedPowerCut = state.kind === 'taken-over' ? this.play.peek().powerCut : undefined;
    this.#seen = this.#scene.mark();
    this.play.value = {
      ...position,
      state: this.#seeker.isSeeking ? { kind: 'seeking' } : state,
      form: this.screen.form,
      shellReason: this.screen.shellReason,
      outputFrom: start?.output ?? 0,
      astray,
      powerCut: savedPowerCut ?? (world && measurePowerCut(world)),
    };
  }

  #step(): void {
    if (this.#phase !== 'running') {
      if (this.#isAtSkippedStep) return void this.jump(this.#player.stepIndex);
      this.#show(this.#phase === 'done' ? 'ready' : 'running');
      this.#dueMs = readingMs(this.#player.step, this.#phase);
      this.#publish();
      return;
    }
    const instruction = this.#player.next();
    switch (instruction.kind) {
      case 'step-done':
        this.#dueMs = readingMs(this.selection.steps[this.#player.stepIndex - 1], 'done');
        // After the last step there is nothing to wait for.
        if (!this.#player.step) this.#player.next();
        this.#show('done');
        this.#publish();
        break;
      case 'wait':
        this.#scene.advance(POLL_MS);
        this.#dueMs += POLL_MS / Number(speedOf(this.#scene).peek());
        break;
      case 'failed':
      case 'finished':
      case 'idle':
        this.#publish();
        break;
      default:
        this.#dueMs += this.screen.show(instruction);
        if (this.screen.shellReason !== this.play.peek().shellReason) this.#publish();
    }
  }
}
