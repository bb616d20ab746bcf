/**
 * Plays the steps of a demo on a simulation: play, pause, next, jump, take over, hand back. Independent of real time
 * and the DOM.
 */

import '#simulator/transfer-rules.ts';
import type { Step } from '../exercise/exercise.ts';
import { resetSession } from '../script/reset-session.ts';
import type { ScriptFailure } from '../script/run.ts';
import type { RunMark, ScriptTarget } from '../script/target.ts';
import { type Instruction, type Instructions, instructionsOf, withFinalLook } from './instruction.ts';
import { typedCommands } from './typed-commands.ts';

/** Virtual milliseconds between polls when a step is fast-forwarded. */
export const POLL_MS = 100;
/** The polling limit for one step. A step that exceeds it is assumed never to end. */
const POLLS_MAX = 200_000;

export type PlayerState =
  | { readonly kind: 'paused' }
  /** `untilStepEnds`: pause after the current step. */
  | { readonly kind: 'playing'; readonly untilStepEnds: boolean }
  | { readonly kind: 'taken-over' }
  | { readonly kind: 'failed'; readonly failure: ScriptFailure }
  | { readonly kind: 'finished' };

export type HandBackResult =
  /** Playback continues at `step`, after any steps that the user completed manually. */
  | { readonly kind: 'continued'; readonly step: number }
  /**
   * The step's goals are not met, so offer a jump to its start. `reasons` lists the unmet goals, and `hostsDown` the
   * hosts that the script expects to be up. Older saved talks lack the latter.
   */
  | { readonly kind: 'astray'; readonly reasons: readonly string[]; readonly hostsDown?: readonly string[] };

/**
 * The point in the run at which a step begins. `output` is the length of `world.output` at that point; older saved
 * talks lack it.
 */
export interface StepMark extends RunMark {
  readonly output?: number;
  /** Whether the step is played in the web interface. Set once it has begun; not stored in links. */
  readonly isClicked?: boolean;
  /** Whether the run up to here contains only the script's inputs. Not stored in links. */
  readonly isScripted?: boolean;
}

/** Plays a step in the web interface. */
export type ClickedForm = (step: Step) => Instructions;

/** The playback position as plain data, from which another player of the same run can resume. */
export interface PlayerSnapshot {
  readonly state: PlayerState;
  readonly index: number;
  /** Where each step began, by step index. A run restored from a link has only the first and the latest marks. */
  readonly marks: readonly (StepMark | undefined)[];
  /** Whether the current step has begun. */
  readonly isInStep: boolean;
  /** Whether the run so far contains only the script's inputs. */
  readonly isScripted?: boolean;
  /** Where the script continued after the user's changes, if that was in the current step. */
  readonly resumedAt?: RunMark | undefined;
}

export class DemoPlayer {
  readonly steps: readonly Step[];
  /** The steps that begin while this is set are clicked instead of typed. */
  clickedForm: ClickedForm | undefined;
  readonly #stage: ScriptTarget;
  #state: PlayerState = { kind: 'paused' };
  /** Index of the current step; the number of steps when all are done. */
  #index = 0;
  /** Where each step began, for those that have begun. */
  #marks: (StepMark | undefined)[];
  #run: Instructions | undefined;
  #isScripted = true;
  #resumedAt: RunMark | undefined;

  constructor(steps: readonly Step[], stage: ScriptTarget) {
    this.steps = steps;
    this.#stage = stage;
    this.#marks = [this.#mark()];
  }

  get state(): PlayerState {
    return this.#state;
  }

  /** Index of the step that is played or comes next; the number of steps at the end. */
  get stepIndex(): number {
    return this.#index;
  }

  get step(): Step | undefined {
    return this.steps[this.#index];
  }

  get memory(): PlayerSnapshot {
    return {
      state: this.#state,
      index: this.#index,
      marks: [...this.#marks],
      isInStep: this.#run !== undefined,
      isScripted: this.#isScripted,
      resumedAt: this.#resumedAt,
    };
  }

  /** Index of the latest step reached by the script alone, in the current form (typed or clicked). */
  get lastScriptedIndex(): number {
    const isScripted = (index: number) => this.hasResultOf(index) && this.#marks[index + 1]?.isScripted;
    return this.#marks.findIndex((_, index) => !isScripted(index));
  }

  /**
   * Resumes from another player's position in this run. A half-finished step restarts, with any changes that it had
   * continued with.
   */
  resume({ state, index, marks, isInStep, isScripted = false, resumedAt }: PlayerSnapshot): void {
    this.#resumedAt = resumedAt;
    this.#isScripted = isScripted;
    this.#index = index;
    this.#marks = [...marks];
    this.#run = undefined;
    this.#state = state.kind === 'playing' ? { kind: 'paused' } : state;
    if (isInStep) this.#restartStep();
  }

  /** Plays to the end of the demo, or with `untilStepEnds` to the end of the current step. */
  play(untilStepEnds = false): void {
    // A failed step has to be reset first.
    if (this.#state.kind === 'taken-over' || this.#state.kind === 'failed') return;
    this.#state = this.step ? { kind: 'playing', untilStepEnds } : { kind: 'finished' };
  }

  /** Pauses immediately, even in the middle of a line. */
  pause(): void {
    if (this.#state.kind === 'playing') this.#state = { kind: 'paused' };
  }

  /** Ends the demo although steps remain, unless it has left the script. */
  finishEarly(): void {
    if (this.#state.kind === 'playing' || this.#state.kind === 'paused') this.#finish();
  }

  /** Returns the next instruction. Call it again once that has been shown or, after `wait`, once time has passed. */
  next(): Instruction {
    if (this.#state.kind !== 'playing') return { kind: 'idle' };
    const { step } = this;
    if (!step) return this.#finish();
    this.#run ??= this.#begin(step);
    const { done, value } = this.#run.next();
    if (!done) return value;
    if (value) {
      this.#state = { kind: 'failed', failure: value };
      return { kind: 'failed', step: step.id, failure: value };
    }
    this.#advance(this.#state.untilStepEnds);
    return { kind: 'step-done', step: step.id };
  }

  /** Fast-forwards to the end of the current step and pauses. Returns the failure, if any. */
  completeStep(): ScriptFailure | undefined {
    this.play(true);
    for (let poll = 0; poll < POLLS_MAX && this.#state.kind === 'playing'; poll++) {
      if (this.next().kind === 'wait') this.#stage.apply({ kind: 'advance', ms: POLL_MS });
    }
    return this.#state.kind === 'failed' ? this.#state.failure : undefined;
  }

  /**
   * Jumps to the start of a step by rewinding or fast-forwarding. Stops at a step that fails and returns the failure.
   */
  jump(index: number): ScriptFailure | undefined {
    const target = Math.min(Math.max(0, index), this.steps.length);
    this.rewindFor(target);
    while (this.#index < target) {
      const failure = this.completeStep();
      if (failure) return failure;
    }
    return undefined;
  }

  /** Returns to the latest known start of a step from which the script leads to step `target`. */
  rewindFor(target: number): void {
    const index = this.#rewindIndex(target);
    const mark = this.#marks[index];
    if (mark) this.#returnTo(index, mark);
  }

  /** The index of the first step whose inputs a jump to step `target` would remove from the run. */
  firstStepLostBy(target: number): number {
    const index = this.#rewindIndex(target);
    return index < 0 ? Number.POSITIVE_INFINITY : index;
  }

  /** Whether a jump to step `target` would leave only the script's inputs in the run. */
  isScriptedUpTo(target: number): boolean {
    const index = this.#rewindIndex(target);
    return index < 0 ? this.#isScripted : this.#isScriptedAt(index);
  }

  /**
   * Whether a step's result can be shown: its start must be known, and it must not have been played in the other form
   * (typed or clicked).
   */
  hasResultOf(index: number): boolean {
    const mark = this.#marks[index];
    return mark !== undefined && mark.isClicked !== (this.clickedForm === undefined);
  }

  /** Drops the marks after the present moment, which an undo or rewind may have invalidated. */
  forgetLaterMarks(): void {
    const { position, atMs } = this.#stage.mark();
    this.#marks = this.#marks.map((mark, index) =>
      index === 0 || (mark && mark.position <= position && mark.atMs <= atMs) ? mark : undefined,
    );
  }

  /** Gives the learner control of the terminals. The player is idle until `handBack`. */
  takeOver(): void {
    this.#state = { kind: 'taken-over' };
    this.#isScripted = false;
    this.#run = undefined;
    this.#resumedAt = undefined;
  }

  /**
   * Returns control to the player. Continues after the furthest milestone whose goals are met, or reports the unmet
   * goals. Never skips an unreached milestone. With `isBetweenSteps`, no step was interrupted, so it is enough that
   * the previous step's goals still hold.
   */
  handBack(isBetweenSteps = false): HandBackResult {
    const { steps } = this;
    const isDone = (step: Step) => step.goals.every((goal) => goal.isMet(this.#stage.world));
    const open = steps.findIndex((step, index) => index >= this.#index && step.isMilestone && !isDone(step));
    const reached = steps.findLastIndex(
      (step, index) => (open < 0 || index < open) && step.isMilestone && index >= this.#index && isDone(step),
    );
    if (reached < 0 && this.step) {
      const { goals = [] } = steps[isBetweenSteps ? this.#index - 1 : this.#index] ?? {};
      const unmet = goals.filter((goal) => !goal.isMet(this.#stage.world));
      if (unmet.length > 0)
        return {
          kind: 'astray',
          reasons: unmet.map((goal) => goal.text),
          hostsDown: this.#hostsDown(isBetweenSteps),
        };
    }
    for (const session of this.#sessions()) resetSession(this.#stage, session);
    if (reached >= 0) {
      // The steps done by hand get no marks: jumping back to one replays the script.
      this.#index = reached;
      this.#advance(true);
    }
    const start = this.#marks[this.#index] ?? this.#mark();
    this.#marks[this.#index] = { ...start, output: this.#stage.world.output.length };
    this.#resumedAt = this.#stage.mark();
    this.#state = this.step ? { kind: 'paused' } : { kind: 'finished' };
    return { kind: 'continued', step: this.#index };
  }

  /** Returns the index of the step to rewind to before playing on to step `target`, or -1 if no rewind is needed. */
  #rewindIndex(target: number): number {
    const isOffScript = this.#state.kind === 'taken-over' || this.#state.kind === 'failed';
    if (target > this.#index && !isOffScript) return -1;
    return this.#marks.findLastIndex((mark, step) => mark && step <= target);
  }

  /** The hosts that are off or still booting, although the script has not switched them off. */
  #hostsDown(isBetweenSteps: boolean): readonly string[] {
    const { hardware, os } = this.#stage.world;
    const needed = new Set(Object.keys(hardware.hosts));
    const begun = this.steps.slice(0, this.#index + (isBetweenSteps ? 0 : 1));
    for (const action of begun.flatMap(({ solution }) => solution)) {
      if (action.kind !== 'fault') continue;
      if (action.fault.kind === 'power-off') needed.delete(action.fault.host);
      if (action.fault.kind === 'power-on') needed.add(action.fault.host);
    }
    return [...needed].filter((host) => os[host]?.boot !== 'up');
  }

  #isScriptedAt(index: number): boolean {
    return index === 0 || this.#marks[index]?.isScripted === true;
  }

  #mark(): StepMark {
    return { ...this.#stage.mark(), output: this.#stage.world.output.length, isScripted: this.#isScripted };
  }

  #begin(step: Step): Instructions {
    const start = this.#marks[this.#index] ?? this.#mark();
    this.#marks[this.#index] = { ...start, isClicked: this.clickedForm !== undefined };
    return withFinalLook(step, this.clickedForm?.(step) ?? instructionsOf(step, this.#stage));
  }

  #advance(pauses: boolean): void {
    this.#run = undefined;
    this.#resumedAt = undefined;
    this.#index++;
    this.#marks[this.#index] = this.#mark();
    if (pauses) this.#state = this.step ? { kind: 'paused' } : { kind: 'finished' };
  }

  #finish(): Instruction {
    this.#state = { kind: 'finished' };
    return { kind: 'finished' };
  }

  #restartStep(): void {
    const mark = this.#marks[this.#index];
    if (this.#resumedAt) {
      this.#stage.returnTo(this.#resumedAt);
      this.#state = this.step ? { kind: 'paused' } : { kind: 'finished' };
    } else if (mark) this.#returnTo(this.#index, mark);
  }

  #returnTo(index: number, mark: RunMark): void {
    this.#stage.returnTo(mark);
    this.#resumedAt = undefined;
    this.#isScripted = this.#isScriptedAt(index);
    this.#marks.length = index;
    this.#marks.push(this.#mark());
    this.#index = index;
    this.#run = undefined;
    this.#state = this.step ? { kind: 'paused' } : { kind: 'finished' };
  }

  #sessions(): ReadonlySet<string> {
    return new Set(this.steps.flatMap(typedCommands).map(({ host }) => host));
  }
}
