/** Performs the demo's script in real time: holds captions, shows cues, and advances the cluster's clock. */
import { type Signal, signal } from '@preact/signals';
import { type DemoPlayer, POLL_MS } from '#course/demo/player.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { type Phase, shownIndex } from './model.ts';
import { readingMs, TIME_LAPSE } from './playing-time.ts';
import type { DemoScreen } from './screen.ts';
import type { SeekProgress } from './seeker.ts';

/** The maximum playing time that is made up after the page was busy. */
const BACKLOG_MAX_MS = 250;

export class Performer {
  phase: Phase = 'ready';
  /** The playing time since the start of the shown step or, in the phase `done`, since its result appeared. */
  readonly offsetMs: Signal<number> = signal(0);
  /** The playing time for which the script has done nothing but wait for the cluster. */
  waitedMs = 0;
  readonly #scene: ClusterScene;
  readonly #screen: DemoScreen;
  readonly #timeLapse: () => number;
  /** The offset at which the next action is due. */
  #dueAtMs = 0;
  /** The offset that a seek asked for. Actions before it are made up, however many there are. */
  #soughtMs = 0;

  constructor(scene: ClusterScene, screen: DemoScreen, timeLapse = (): number => TIME_LAPSE) {
    this.#scene = scene;
    this.#screen = screen;
    this.#timeLapse = timeLapse;
  }

  get isDue(): boolean {
    return this.#dueAtMs <= this.offsetMs.peek();
  }

  /** Whether a seek has landed among a step's actions, and not all earlier ones have been performed yet. */
  get isBehindSeek(): boolean {
    return this.phase !== 'done' && this.#dueAtMs < this.#soughtMs;
  }

  /** Moves to a point in a phase without showing it, which a seek does until it has arrived. */
  moveTo(phase: Phase, offsetMs = 0): void {
    this.phase = phase;
    this.waitedMs = 0;
    this.#soughtMs = offsetMs;
    this.offsetMs.value = offsetMs;
  }

  /** Shows a phase of the player's step. */
  show(player: DemoPlayer, phase: Phase, offsetMs = 0): void {
    const step = player.steps[shownIndex({ stepIndex: player.stepIndex, phase })];
    this.#dueAtMs = readingMs(step, phase === 'done' ? 'done' : 'ready');
    this.moveTo(phase, phase === 'running' ? Math.max(offsetMs, this.#dueAtMs) : offsetMs);
    this.#screen.showStep(step, phase);
  }

  /** Shows how far a seek to this phase has come. */
  showSeek(player: DemoPlayer, progress: SeekProgress, phase: Phase, offsetMs?: number): void {
    if (progress === 'seeking') this.moveTo(phase, offsetMs);
    else if (progress === 'abandoned') this.moveTo('ready');
    else if (progress === 'failed') this.show(player, 'running');
    else this.show(player, phase, offsetMs);
  }

  /** Lets playing time pass. */
  pass(ms: number): void {
    const limitMs = Math.max(this.#dueAtMs, this.#soughtMs) + BACKLOG_MAX_MS;
    this.offsetMs.value = Math.min(limitMs, this.offsetMs.peek() + ms);
  }

  /** Performs the next action. Returns true if that has changed the playback's status. */
  act(player: DemoPlayer): boolean {
    if (this.phase === 'running') return this.#follow(player);
    if (this.phase === 'done') this.show(player, 'ready');
    else this.show(player, 'running', this.offsetMs.peek());
    return true;
  }

  /** Carries out the player's next instruction. */
  #follow(player: DemoPlayer): boolean {
    const instruction = player.next();
    this.waitedMs = instruction.kind === 'wait' ? this.waitedMs + POLL_MS / this.#timeLapse() : 0;
    switch (instruction.kind) {
      case 'step-done':
        // After the last step there is nothing to wait for.
        if (!player.step) player.next();
        this.show(player, 'done');
        return true;
      case 'wait':
        this.#scene.advance(POLL_MS);
        this.#dueAtMs += POLL_MS / this.#timeLapse();
        return false;
      case 'failed':
      case 'finished':
      case 'idle':
        return true;
      default: {
        const { shellReason } = this.#screen;
        this.#dueAtMs += this.#screen.show(instruction);
        return this.#screen.shellReason !== shellReason;
      }
    }
  }
}
