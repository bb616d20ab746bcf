/**
 * A scene is a running simulation, shared by every widget on the page that names it. It starts, opens and saves runs.
 * A run consists of a Start (the cluster and its setup) and the inputs applied since.
 */
import { batch, type ReadonlySignal, signal } from '@preact/signals';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { type Task, waitFor } from '#course/base/task.ts';
import type { SavedRun } from '#course/run/saved-run.ts';
import { DEFAULT_SEED, isSameStart, type Start, scenarioName, toStart } from '#course/start/start.ts';
import type { JournalEntry } from '#simulator/kernel/simulation.ts';
import type { KernelWorld } from '#simulator/kernel/types.ts';
import type { ClockSpeed } from './clock-speed.ts';
import { followRun, type ShownRun } from './follow-run.ts';
import { type DamagedLink, leavesWorkOut, messageOf, type Notice } from './notice.ts';
import { Playback } from './playback.ts';
import { type LoadedRun, RunLoader } from './run-loader.ts';
import type { SceneRuntime } from './runtime.ts';
import { TaskRunner } from './task-runner.ts';
import type { Loss } from './work-guard.ts';

export interface SceneConfig<W extends KernelWorld> {
  /** The initial state when no link applies. */
  readonly start: Start;
  /** The pace a fresh run starts with. */
  readonly pace: Exclude<ClockSpeed, 'event'>;
  /** Loads the simulator's code. Called when the first run is needed. */
  readonly load: () => Promise<SceneRuntime<W>>;
  /** How long a setup or replay may compute, in real milliseconds, before it yields to the browser. */
  readonly sliceMs?: number;
}

/**
 * Runs with more events than this are saved without the World's fingerprint. It serves only for diagnosis, and
 * computing it would block the page.
 */
const FINGERPRINT_EVENTS_MAX = 20_000;

type RunRequest<W extends KernelWorld> = (loader: RunLoader<W>) => Task<LoadedRun<W>>;

/**
 * Adds loading and saving to `Playback`. Methods that replace the run resolve once the scene has a run again and
 * nothing is loading; the latest call wins. If the learner keeps their work, or loading fails or is cancelled, the
 * previous run stays. If there is no previous run, they resolve after a successful `retry`.
 */
export class Scene<W extends KernelWorld> extends Playback<W> {
  readonly pageStart: Start;
  /** The progress of a running setup or replay, from 0 to 1; otherwise undefined. */
  readonly progress: ReadonlySignal<number | undefined>;

  /**
   * Why the learner's own saved run did not open in full. Nothing is saved until this is cleared, which they have to
   * agree to.
   */
  readonly keptRun = signal<Notice | undefined>(undefined);

  readonly #load: SceneConfig<W>['load'];
  readonly #runner: TaskRunner;
  readonly #waiting: (() => void)[] = [];
  #runtime: SceneRuntime<W> | undefined;
  #request: RunRequest<W> | undefined;
  #loader: RunLoader<W> | undefined;
  #hasCrashed = false;
  /** The inputs that the current run had when it was loaded. */
  #loadedEntries: readonly JournalEntry[] = [];
  /** The latest state passed to `follow`, held until this scene has finished building its Start. */
  #followed: ShownRun | undefined;

  constructor({ start, pace, load, sliceMs }: SceneConfig<W>) {
    super(pace);
    this.pageStart = toStart(start);
    this.#load = load;
    this.#runner = new TaskRunner(sliceMs);
    this.progress = this.#runner.progress;
    this.guard.otherWork.add(() => this.keptRun.peek() !== undefined);
  }

  /** The Start of the current run. */
  get start(): Start {
    return this.current?.start ?? this.pageStart;
  }

  /** The Start that `reset` returns to. */
  get origin(): Start {
    return this.current?.origin ?? this.pageStart;
  }

  /** The name of the current cluster, including its release. */
  get scenario(): string {
    return scenarioName(this.start);
  }

  /** The saved text that the current run was opened from, if any. */
  get source(): string | undefined {
    return this.current?.source;
  }

  /** Whether `progress` refers to a replay rather than a setup. */
  get isReplaying(): boolean {
    return this.#runner.isRunning && this.#loader?.isReplaying === true;
  }

  /**
   * True if a run could not be opened in full, and it is the `keptRun` or nothing has been entered since. Saving over it
   * would lose work.
   */
  get isIncomplete(): boolean {
    if (this.keptRun.peek()) return true;
    const code = this.current?.notice?.code;
    return (code === 'partial' || code === 'damaged') && this.mark().position === this.#loadedEntries.length;
  }

  /** What opening a link would discard. The inputs that another link has brought are still in that link. */
  get lossByLink(): Loss {
    const isFromLink = this.source !== undefined && !this.current?.isOwn;
    return { topic: 'link', ...(isFromLink && { except: this.#loadedEntries }) };
  }

  /** The whole run, including the part after a rewind point; undefined while there is none. */
  get run(): SavedRun | undefined {
    if (!this.current) return undefined;
    const { start, simulation } = this.current;
    const { journal, startMs, endMs } = simulation;
    return {
      scenario: start,
      seed: start.seed ?? DEFAULT_SEED,
      startMs,
      entries: [...journal.entries],
      endMs,
    };
  }

  /** The run and the moment that is shown; undefined while there is none. */
  get shown(): ShownRun | undefined {
    const { run } = this;
    return this.#followed ?? (run && { ...run, nowMs: this.nowMs.peek() });
  }

  /**
   * Loads the simulator and the first run. The `begin` callback may request that run; otherwise it starts from
   * `pageStart`. Later calls only wait for loading to finish.
   */
  wake(begin?: () => unknown): Promise<void> {
    if (!this.#request) begin?.();
    return this.#request ? this.#settled() : this.begin(this.pageStart);
  }

  /** Begins a fresh run; `reset` comes back to this Start. */
  async begin(start: Start): Promise<void> {
    await this.guard.afterConsent({ topic: 'reset' }, () => {
      if (this.canUndo.peek()) this.reportTakeBack('resets');
      return this.#replace((loader) => loader.fresh(toStart(start)));
    });
  }

  /** Restarts the run from `origin`, even after an error. Synchronous if the Start is still cached. */
  async reset(): Promise<void> {
    if (this.#request) await this.begin(this.origin);
  }

  /** Begins at the page's Start, with a notice that explains why the link was not used. */
  async refuse(problem: DamagedLink): Promise<void> {
    await this.guard.afterConsent(this.lossByLink, () => this.#replace((loader) => loader.refuse(problem)));
  }

  /**
   * Replays a saved run as far as possible. Resolves to false and sets a notice if none of it could be used. Unless
   * `allowsAnyCluster` is set, the run must use the page's cluster. `isOwn` marks the learner's saved work, as opposed
   * to a link.
   */
  async open(saved: string, allowsAnyCluster = false, isOwn = false): Promise<boolean> {
    const request: RunRequest<W> = function* (loader) {
      return { ...(yield* loader.open(saved, allowsAnyCluster)), isOwn };
    };
    return (
      (await this.guard.afterConsent(this.lossByLink, () => this.#replace(request))) && this.source === saved
    );
  }

  /** Continues with another run instead of the current one. */
  async play(run: SavedRun): Promise<void> {
    const start = toStart(run.scenario, run.seed);
    const origin = isSameStart(start, this.start) ? this.origin : start;
    await this.guard.afterConsent({ topic: 'experiments', except: run.entries }, () =>
      this.#replace((loader) => loader.replay(run, origin)),
    );
  }

  /** Mirrors the same scene in another window. */
  follow(shown: ShownRun): void {
    this.guard.release();
    const isBuilding = this.#followed && isSameStart(this.#followed.scenario, shown.scenario);
    if (!isBuilding && (this.#runner.isRunning || !isSameStart(shown.scenario, this.start))) {
      void this.play({ seed: DEFAULT_SEED, ...shown });
    }
    if (this.#runner.isRunning) this.#followed = shown;
    else this.#catchUp(shown);
  }

  /** The run up to the moment that is shown, with its outcome; undefined while there is none. */
  snapshot(): SavedRun | undefined {
    const { run, current } = this;
    if (!run || !current) return undefined;
    const { position, nowMs, world } = current.simulation;
    const outcome = current.runtime.outcomeOf(world);
    return { ...run, entries: run.entries.slice(0, position), endMs: nowMs, outcome };
  }

  /** Encodes `snapshot()` as a string for a link. */
  save(): string | undefined {
    const run = this.snapshot();
    if (!run || !this.current) return undefined;
    const { simulation, runtime } = this.current;
    const world =
      simulation.world.events.length > FINGERPRINT_EVENTS_MAX ? undefined : fingerprintOf(simulation.world);
    return runtime.encodeRun({ ...run, world });
  }

  /** Stops a replay where it is, or abandons a setup. */
  cancel(): void {
    if (this.isReplaying) this.#loader?.stopReplay();
    else if (this.#runner.isRunning) {
      this.#runner.abort();
      this.#fail({ code: 'cancelled' });
    }
  }

  /** Repeats the last request for a run, with the same Start or link. */
  async retry(): Promise<void> {
    const request = this.#request;
    if (!request) return this.wake();
    await this.guard.afterConsent({ topic: 'experiments', except: this.#loadedEntries }, () =>
      this.#replace(request),
    );
  }

  #catchUp(shown: ShownRun): void {
    this.change((simulation) => {
      if (followRun(simulation, shown)) this.generation.value++;
      // The other window has these inputs, and asks there.
      this.guard.release();
    });
  }

  #replace(request: RunRequest<W>): Promise<void> {
    if (!this.#runner.isRunning) this.#hasCrashed = this.status.peek() === 'failed';
    this.#request = request;
    this.#loader = undefined;
    this.#followed = undefined;
    void this.#runner.run(this.#prepare(request), (result) =>
      'code' in result ? this.#fail(result) : this.#finish(result),
    );
    if (this.#runner.isRunning) {
      this.notice.value = undefined;
      this.status.value = 'loading';
    }
    return this.#settled();
  }

  *#prepare(request: RunRequest<W>): Task<LoadedRun<W> | Notice> {
    try {
      this.#runtime ??= yield* waitFor(this.#load());
      this.#loader = new RunLoader(this.#runtime, this.pageStart);
      const run = yield* request(this.#loader);
      run.runtime.prepare(run.simulation);
      return run;
    } catch (error) {
      return { code: this.#runtime ? 'setup-failed' : 'not-loaded', detail: messageOf(error) };
    }
  }

  #finish(run: LoadedRun<W>): void {
    const followed = this.#followed;
    this.#followed = undefined;
    batch(() => {
      this.adopt(run);
      this.keptRun.value = run.isOwn && leavesWorkOut(run.notice) ? run.notice : undefined;
      this.#loadedEntries = run.simulation.journal.entries.slice(0, run.simulation.position);
      if (followed && !run.notice) this.#catchUp(followed);
    });
    this.#notifyWaiting();
  }

  #fail(notice: Notice): void {
    this.#followed = undefined;
    this.notice.value = notice;
    this.status.value = this.current && !this.#hasCrashed ? 'ready' : 'failed';
    this.#notifyWaiting();
  }

  #notifyWaiting(): void {
    for (const resolve of this.#waiting.splice(0)) resolve();
  }

  async #settled(): Promise<void> {
    while (!this.current || this.#runner.isRunning) {
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
  }
}
