/** Replays a saved run in small steps, stopping early on an error, a limit or cancellation. */
import { NotLoaded } from '#simulator/kernel/not-loaded.ts';
import type { JournalEntry, Simulation } from '#simulator/kernel/simulation.ts';
import type { KernelWorld } from '#simulator/kernel/types.ts';
import { type Downloader, type Task, waitFor } from '../base/task.ts';
import type { SavedRun, UncheckedRun } from './saved-run.ts';

const STEP_MS = 10_000;
/**
 * The number of events at which a replay is stopped. The event log is the part of a World that grows with virtual
 * time.
 */
const EVENTS_MAX = 1_000_000;

/** Why a replay ended early. The simulation then holds the run up to that point. */
export type ReplayStop =
  | { readonly reason: 'cancelled' | 'too-long' | 'long-input' }
  | { readonly reason: 'error'; readonly detail: string };

/** Validates a run's inputs and returns the entries before the first one that the simulator rejects. */
export function checkEntries<W extends KernelWorld>(simulation: Simulation<W>, run: UncheckedRun) {
  const entries: JournalEntry[] = [];
  for (const { atMs, input } of run.entries) {
    const { kind, ...data } = input;
    const parsed = simulation.parseInput(kind, data);
    if (!parsed.ok)
      return { entries, endMs: atMs, stop: { reason: 'error', detail: parsed.reason } as const };
    entries.push({ atMs, input: parsed.input });
  }
  return { entries, endMs: run.endMs };
}

/** Plays the run's journal on a simulation of the same Start. */
export function* replayRun<W extends KernelWorld>(
  simulation: Simulation<W>,
  run: Pick<SavedRun, 'entries' | 'endMs' | 'startMs'>,
  isCancelled: () => boolean = () => false,
  download: Downloader = (load) => load(),
): Task<ReplayStop | undefined> {
  // The setup may take more or less virtual time than it did when the run was saved.
  const { startMs } = simulation;
  const shiftMs = startMs - (run.startMs ?? startMs);
  const entries = run.entries.map(({ atMs, input }) => ({ atMs: atMs + shiftMs, input }));
  simulation.load({ entries, endMs: run.endMs + shiftMs });
  const steps = entries.length + (simulation.endMs - startMs) / STEP_MS;
  let failure: ReplayStop | undefined;
  while (simulation.isInPast) {
    const { position, nowMs } = simulation;
    yield (position + (nowMs - startMs) / STEP_MS) / steps;
    if (isCancelled() || simulation.world.events.length > EVENTS_MAX) {
      simulation.discardFuture();
      return { reason: isCancelled() ? 'cancelled' : 'too-long' };
    }
    const stop = step(simulation);
    if (stop instanceof NotLoaded) yield* waitFor(download(stop.load));
    else if (stop) {
      // The exception may have left the World half updated, so the loop replays from the last checkpoint.
      failure = stop;
      simulation.truncateToCheckpoint(position, nowMs);
    }
  }
  return failure;
}

/**
 * Replays one input, or the time up to the next timer. Steps must be this small, because a shell loop runs thousands
 * of commands in a few virtual seconds.
 */
function step<W extends KernelWorld>(simulation: Simulation<W>): ReplayStop | NotLoaded | undefined {
  const timerMs = (simulation.world.kernel.timers[0]?.atMs ?? Number.POSITIVE_INFINITY) - simulation.nowMs;
  try {
    simulation.replayStep(Math.min(STEP_MS, Math.max(1, timerMs)));
    return undefined;
  } catch (error) {
    if (error instanceof NotLoaded) return error;
    return { reason: 'error', detail: error instanceof Error ? error.message : String(error) };
  }
}
