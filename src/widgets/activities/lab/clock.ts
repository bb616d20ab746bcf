/**
 * Controls a lab's simulated clock, which stays paused while the learner reads and runs for as long as an action
 * needs to take effect.
 */

import { effect, untracked } from '@preact/signals';
import type { Step } from '#course/exercise/exercise.ts';
import { commandsOf } from '#course/script/script.ts';
import type { Input } from '#simulator/kernel/types.ts';
import {
  DEFERRED_COMMAND,
  isEndlessCommand,
  untilSettled,
  watchRequest,
} from '../../workbench/command-time.ts';
import { expectWait } from '../../workbench/idle-pause.ts';
import { onLearnerInput } from '../../workbench/scene/inputs.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { speedOf } from '../../workbench/speed.ts';
import { isRefused } from './worth-waiting.ts';

/** The default time to run after an action: long enough for a ZFS transaction group or a Corosync membership change. */
const DEFAULT_WAIT_MS = 15_000;
/** Extra time to run after the goals are reached, so that logs and counters catch up before the learner reads them. */
const SETTLE_MS = 5000;
/** The time allowed for the command that reached the goals to print the rest of its output. */
const FINISH_MS = 30_000;

export class LabClock {
  readonly #scene: ClusterScene;
  readonly #openStep: () => Step | undefined;
  /** The terminal sessions that are running a command that ends without being interrupted. */
  readonly #commands = new Set<string>();
  /** One function per web interface request since the clock started; each returns true while its request is running. */
  #requests: (() => boolean)[] = [];
  /**
   * The simulated time at which to pause. Undefined while the clock is paused or the learner runs it from the
   * toolbar.
   */
  #pauseAtMs: number | undefined;
  #limitMs = Number.POSITIVE_INFINITY;
  #afterCommandMs = 0;
  /** Length of the journal when the clock was last started. */
  #position = 0;
  /** The latest input, and when the clock would have paused without it. */
  #latest: { readonly input: Input; readonly pauseAtMs: number } | undefined;

  /** `openStep` returns the current step while it has goals left to reach. */
  constructor(scene: ClusterScene, openStep: () => Step | undefined) {
    this.#scene = scene;
    this.#openStep = openStep;
  }

  /**
   * Starts running and pausing the clock in response to the learner's inputs. Returns a function that stops watching.
   */
  watch(): () => void {
    const stops = [
      onLearnerInput(this.#scene, (input) => this.#onInput(input)),
      effect(() => {
        const nowMs = this.#scene.nowMs.value;
        untracked(() => this.#onTime(nowMs));
      }),
      this.#scene.pace.subscribe((pace) => {
        if (pace !== 'paused' && pace !== 'event') return;
        this.#pauseAtMs = undefined;
        this.#commands.clear();
        this.#requests = [];
      }),
      // Pause if an undo or reset has reverted the action that started the clock.
      this.#scene.generation.subscribe(() => {
        const isUndone = this.#scene.mark().position < this.#position;
        if (this.#pauseAtMs !== undefined && isUndone) this.#scene.setPace('paused');
      }),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }

  /** Runs until the goals are reached, or until the step's timeout. */
  wait(): void {
    this.#latest = undefined;
    this.#runFor(this.#openStep()?.timeoutMs ?? SETTLE_MS);
  }

  /** Pauses the clock shortly, even if the learner started it. Call this when the goals are reached. */
  windDown(): void {
    if (this.#scene.pace.peek() === 'paused') return;
    const nowMs = this.#scene.nowMs.peek();
    this.#pauseAtMs = nowMs + SETTLE_MS;
    this.#latest = undefined;
    this.#limitMs = nowMs + FINISH_MS;
    this.#afterCommandMs = SETTLE_MS;
  }

  #onInput(input: Input): void {
    const { world } = this.#scene;
    if (world && isRefused(input, world)) return;
    this.#latest = { input, pauseAtMs: this.#pauseAtMs ?? 0 };
    if (input.kind === 'shell.line' && this.#isBusy(input.session) && !isEndlessCommand(input.text)) {
      this.#commands.add(input.session);
    }
    if (input.kind === 'shell.request') this.#requests.push(watchRequest(this.#scene));
    const line = input.kind === 'shell.line' ? input.text : input.kind === 'shell.request' ? input.line : '';
    // A step that asks for an order has a `wait` for it. In any other, the clock would pause before it is carried out.
    const isAskedFor = commandsOf(this.#openStep()?.solution ?? []).some(({ text }) =>
      DEFERRED_COMMAND.test(text),
    );
    if (DEFERRED_COMMAND.test(line) && !isAskedFor) this.#requests.push(untilSettled(this.#scene, line));
    const isRunByLearner = this.#scene.pace.peek() !== 'paused' && this.#pauseAtMs === undefined;
    const waitMs = this.#waitAfter(input);
    this.#afterCommandMs = waitMs;
    if (!isRunByLearner && (waitMs > 0 || this.#commands.size > 0 || this.#hasRequest()))
      this.#runFor(waitMs);
  }

  #waitAfter(input: Input): number {
    const step = this.#openStep();
    if (!step) return input.kind === 'hardware.fault' ? DEFAULT_WAIT_MS : 0;
    if (step.clock === 'manual') return 0;
    // A fault has no completion signal, so it gets the step's full timeout.
    return input.kind.startsWith('shell.') ? (step.waitMs ?? DEFAULT_WAIT_MS) : step.timeoutMs;
  }

  #runFor(ms: number): void {
    this.#position = this.#scene.mark().position;
    this.#pauseAtMs = Math.max(this.#pauseAtMs ?? 0, this.#scene.nowMs.peek() + ms);
    expectWait(this.#scene, this.#pauseAtMs + FINISH_MS);
    this.#limitMs = Number.POSITIVE_INFINITY;
    if (this.#scene.pace.peek() === 'paused') this.#scene.setPace(speedOf(this.#scene).peek());
  }

  #onTime(nowMs: number): void {
    if (this.#pauseAtMs === undefined) return;
    for (const session of this.#commands) {
      this.#pauseAtMs = Math.max(this.#pauseAtMs, nowMs + this.#afterCommandMs);
      if (!this.#isBusy(session)) this.#commands.delete(session);
    }
    const hasRequest = this.#hasRequest();
    if (hasRequest) this.#pauseAtMs = Math.max(this.#pauseAtMs, nowMs + this.#afterCommandMs);
    const isIdle = this.#commands.size === 0 && !hasRequest;
    if (isIdle) this.#dropWaitIfRefused();
    if ((isIdle && nowMs >= this.#pauseAtMs) || nowMs >= this.#limitMs) this.#scene.setPace('paused');
  }

  /** Takes back the wait after a command that has just been refused, since it has no effect to wait for. */
  #dropWaitIfRefused(): void {
    const { world } = this.#scene;
    if (world && this.#latest && isRefused(this.#latest.input, world))
      this.#pauseAtMs = this.#latest.pauseAtMs;
    this.#latest = undefined;
  }

  #hasRequest(): boolean {
    return this.#requests.some((isRunning) => isRunning());
  }

  #isBusy(session: string): boolean {
    return this.#scene.world?.shell.sessions[session]?.mode === 'busy';
  }
}
