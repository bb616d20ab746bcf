/**
 * Loads the next run of a scene (a page's simulation): builds its initial state from a Start, then replays any saved
 * inputs. Does not touch the current run.
 */

import type { Task } from '#course/base/task.ts';
import { checkEntries, type ReplayStop, replayRun } from '#course/run/replay.ts';
import type { SavedRun } from '#course/run/saved-run.ts';
import { hasSetup, type Start, scenarioName, toStart } from '#course/start/start.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import type { KernelWorld } from '#simulator/kernel/types.ts';
import { splitRelease } from '#simulator/scenarios/releases.ts';
import { splitSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { type DamagedLink, messageOf, type Notice } from './notice.ts';
import type { SceneRuntime } from './runtime.ts';
import { meterWork, type ShellWork } from './shell-work.ts';

export interface LoadedRun<W extends KernelWorld> {
  readonly runtime: SceneRuntime<W>;
  readonly simulation: Simulation<W>;
  readonly start: Start;
  /** The Start that `reset` returns to. */
  readonly origin: Start;
  /** The serialised run that this one was opened from, if any. */
  readonly source?: string;
  /** Whether it was opened from the learner's saved work, which saving would replace. */
  readonly isOwn?: boolean;
  readonly notice?: Notice;
  readonly shellWork?: ShellWork;
}

/** The cluster's name without its release and ZFS sandbox suffixes. */
function baseClusterName(start: Start): string {
  return splitRelease(splitSandboxName(scenarioName(start)).lab).lab;
}

/** Up to this time, about 12 days, V8 stores `atMs` as a small integer. */
const SMALL_INTEGER_MAX = 2 ** 30;
const EVENTS_PER_STEP = 5000;

/**
 * Touches every event of a very long run, in batches. Once times exceed `SMALL_INTEGER_MAX`, V8 converts each older
 * event when it is next read, which would block the page for a second if done at once.
 */
function* readAllEvents({ events, kernel }: KernelWorld): Task<void> {
  if (kernel.nowMs < SMALL_INTEGER_MAX) return;
  for (let from = 0; from < events.length; from += EVENTS_PER_STEP) {
    const times = events.slice(from, from + EVENTS_PER_STEP).map(({ atMs }) => atMs);
    yield Math.max(0, ...times) / kernel.nowMs;
  }
}

export class RunLoader<W extends KernelWorld> {
  readonly #runtime: SceneRuntime<W>;
  readonly #pageStart: Start;
  #isReplaying = false;
  #isCancelled = false;

  constructor(runtime: SceneRuntime<W>, pageStart: Start) {
    this.#runtime = runtime;
    this.#pageStart = pageStart;
  }

  /** Whether the replay has begun. False during the setup, when there is no run to show yet. */
  get isReplaying(): boolean {
    return this.#isReplaying;
  }

  /** Ends the replay where it is. */
  stopReplay(): void {
    this.#isCancelled = true;
  }

  *fresh(start: Start): Task<LoadedRun<W>> {
    return { runtime: this.#runtime, simulation: yield* this.#runtime.build(start), start, origin: start };
  }

  /** Falls back to the page's own Start, with a notice that explains why the link was not used. */
  *refuse(problem: DamagedLink, detail?: string): Task<LoadedRun<W>> {
    return { ...(yield* this.fresh(this.#pageStart)), notice: { code: 'damaged', problem, detail } };
  }

  *replay(run: SavedRun, origin: Start): Task<LoadedRun<W>> {
    const loaded = yield* this.fresh(toStart(run.scenario, run.seed));
    const work = meterWork(this.#runtime.totalWork);
    const notice = yield* this.#replay(loaded.simulation, run);
    return { ...loaded, origin, notice, shellWork: work() };
  }

  *open(source: string, allowsAnyCluster: boolean): Task<LoadedRun<W>> {
    const read = yield* this.#runtime.readRun(source);
    if (!read.ok) {
      const hasDetail = read.problem === 'bad-start' || read.problem.startsWith('limit-');
      return yield* this.refuse(read.problem, hasDetail ? read.detail : undefined);
    }
    const { run } = read;
    const start = toStart(run.scenario, run.seed);
    if (!allowsAnyCluster && baseClusterName(start) !== baseClusterName(this.#pageStart))
      return yield* this.refuse('other-scene');
    let loaded: LoadedRun<W>;
    try {
      loaded = yield* this.fresh(start);
    } catch (error) {
      return yield* this.refuse('bad-start', messageOf(error));
    }
    const { stop, ...journal } = checkEntries(loaded.simulation, run);
    const knownStop = stop ?? (read.isCut && ({ reason: 'long-input' } as const));
    const work = meterWork(this.#runtime.totalWork);
    const notice = yield* this.#replay(loaded.simulation, { ...run, ...journal }, knownStop);
    // Runs saved in format 1 have their setup in the journal, not in the Start, so a lab or the demo must reset to
    // the page's Start instead.
    const resetsToPageStart = !allowsAnyCluster && hasSetup(this.#pageStart);
    const origin = resetsToPageStart ? toStart({ ...this.#pageStart, release: start.release }) : start;
    return { ...loaded, origin, source, notice, shellWork: work() };
  }

  *#replay(simulation: Simulation<W>, run: SavedRun, knownStop?: ReplayStop): Task<Notice | undefined> {
    this.#isReplaying = true;
    this.#runtime.prefetch?.(run.entries.map(({ input }) => input));
    const stop = (yield* replayRun(simulation, run, () => this.#isCancelled, importWithRetry)) ?? knownStop;
    yield* readAllEvents(simulation.world);
    if (stop) return { code: 'partial', playedMs: simulation.nowMs - simulation.startMs, ...stop };
    const hasChanged = run.outcome !== undefined && run.outcome !== this.#runtime.outcomeOf(simulation.world);
    return hasChanged ? { code: 'changed' } : undefined;
  }
}
