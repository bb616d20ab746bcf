/**
 * Simulates the landing page's cluster. Its clock runs in time-lapse after each fault or repair, and stops when the
 * guest is back or a time limit is reached.
 */
import { batch, computed, signal } from '@preact/signals';
import type { World } from '#simulator/cluster.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import type { PictureScene } from '../../workbench/picture/usePicture.ts';

/** The time-lapse factor. It shows a failover of three to four minutes in under ten seconds. */
export const SPEED = 25;
/**
 * The maximum simulated time per fault or repair. It is long enough for a failover, or for a boot followed by a
 * replication run.
 */
const RUN_FOR_MS = 400_000;
const MAX_TICK_MS = 500;

export class FailoverRun implements PictureScene {
  readonly version = signal(0);
  readonly generation = signal(0);
  /** Virtual time since the last fault or repair. */
  readonly nowMs = signal(0);
  readonly redraws = computed(() => [this.version.value, this.generation.value, this.nowMs.value]);
  readonly phase = signal<'ready' | 'running' | 'paused' | 'done'>('ready');
  #simulation: Simulation<World> | undefined;
  #start: (() => Simulation<World>) | undefined;

  get world(): World | undefined {
    return this.#simulation?.world;
  }

  /** The main button's action: restore power wherever it is off, or else cut it on the guest's node. */
  get nextFault(): Extract<Fault, { kind: 'power-on' | 'power-off' | 'feed-on' }> | undefined {
    const { world } = this;
    if (!world) return undefined;
    const feed = Object.values(world.hardware.feeds).find(({ power }) => power === 'off');
    if (feed) return { kind: 'feed-on', feed: feed.name };
    const off = Object.values(world.hardware.hosts).find(
      ({ power, role }) => role === 'pve' && power === 'off',
    );
    if (off) return { kind: 'power-on', host: off.name };
    const host = this.#lastAnswer()?.host;
    return host === undefined ? undefined : { kind: 'power-off', host };
  }

  async wake(): Promise<void> {
    const { startDualNode } = await importWithRetry(() => import('#simulator/experiments/dual-node.ts'));
    this.#start = startDualNode;
    if (!this.#simulation) this.reset();
  }

  reset(): void {
    this.#simulation = this.#start?.();
    batch(() => {
      this.generation.value++;
      this.nowMs.value = 0;
      this.phase.value = 'ready';
    });
  }

  apply(...inputs: readonly Input[]): void {
    for (const input of inputs) this.#simulation?.apply(input);
    batch(() => {
      this.version.value++;
      this.nowMs.value = 0;
      this.phase.value = 'running';
    });
  }

  /**
   * Advances the simulation by `realMs` of real time at time-lapse speed. Stops early when the guest responds again.
   */
  tick(realMs: number): void {
    const simulation = this.#simulation;
    if (!simulation || this.phase.peek() !== 'running') return;
    const dueMs = Math.min(realMs, MAX_TICK_MS) * SPEED;
    const answeringSinceMs = this.#lastAnswer()?.sinceMs;
    const isBack = () => this.#lastAnswer()?.sinceMs !== answeringSinceMs;
    let passedMs = 0;
    while (passedMs < dueMs && !isBack()) passedMs += simulation.advanceToNextTimer(dueMs - passedMs);
    this.nowMs.value += passedMs;
    if (isBack() || this.nowMs.peek() >= RUN_FOR_MS) this.phase.value = 'done';
  }

  #lastAnswer() {
    return Object.values(this.world?.guests.answering ?? {})[0]?.at(-1);
  }
}
