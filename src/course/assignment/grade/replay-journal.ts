/** Replays a learner's journal up to its first invalid input, within a deterministic work limit. */
import { totalWork } from '#shell/limits.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import type { Task } from '../../base/task.ts';
import { SHELL_STEPS_MAX, SHELL_UNITS_MAX } from '../../run/limits.ts';
import { checkEntries, replayRun } from '../../run/replay.ts';
import type { Start } from '../../start/start.ts';
import type { Journal } from '../hand-in.ts';
import { runOf } from '../journal.ts';
import type { GradingNote } from '../result.ts';
import type { InputRule } from './allowed-inputs.ts';

export type GradedSimulation = Simulation<ShellWorld>;

/**
 * The maximum number of moments to replay. A moment is an input, or an instant at which timers fire. An idle cluster
 * with HA has about 2,200 in an hour.
 */
const MOMENTS_MAX = 100_000;
/** The longest allowed wait between inputs. A longer one ends the replay early, before it uses up the work limits. */
const WAIT_MS_MAX = 48 * 3_600_000;
/** The part of an overlong wait that is still replayed, so that goals the learner waited for can be met. */
const WAIT_MS_REPLAYED = 3_600_000;

interface Replay {
  readonly start: Start;
  readonly journal: Journal;
  readonly isAllowed: InputRule;
  /** Called at the start, after every input and after every instant with timers. */
  readonly onMoment?: () => void;
}

/** Cuts the journal before its first invalid or forbidden entry, with a note that gives the reason. */
function playablePart(run: GradedSimulation, { start, journal, isAllowed }: Replay) {
  const checked = checkEntries(run, runOf(start, journal));
  const forbidden = checked.entries.find(({ input }) => !isAllowed(input));
  const position = forbidden ? checked.entries.indexOf(forbidden) : checked.entries.length;
  const note: GradingNote = { reason: forbidden ? 'forbidden-input' : 'bad-input', position };
  return {
    entries: checked.entries.slice(0, position),
    endMs: forbidden?.atMs ?? checked.endMs,
    note: position < journal.entries.length ? note : undefined,
  };
}

/** Cuts the journal short within its first overlong wait. Returns undefined if it has no such wait. */
function beforeLongWait({ entries, endMs }: GradedSimulation['journal']) {
  const times = [0, ...entries.map(({ atMs }) => atMs), endMs];
  const position = times.findIndex((atMs, index) => (times[index + 1] ?? atMs) - atMs > WAIT_MS_MAX);
  if (position < 0) return undefined;
  const note: GradingNote = { reason: 'too-long', position };
  return { entries: entries.slice(0, position), endMs: (times[position] ?? 0) + WAIT_MS_REPLAYED, note };
}

/** Replays the journal on a fresh `run`. Returns the reason if the replay ended early. */
export function* replayJournal(run: GradedSimulation, replay: Replay): Task<GradingNote | undefined> {
  const playable = playablePart(run, replay);
  const { entries, endMs, note } = beforeLongWait(playable) ?? playable;
  const work = { steps: 0, units: 0 };
  const task = replayRun(run, { entries, endMs, startMs: 0 });
  let reached = { position: 0, nowMs: 0 };
  for (let moments = 0; ; moments++) {
    // Measure per step, because other simulations on the page also add to `totalWork`.
    const before = { ...totalWork };
    const { done, value } = task.next();
    work.steps += totalWork.steps - before.steps;
    work.units += totalWork.units - before.units;
    // After an exception the replay repeats moments; do not report them twice.
    if (run.position >= reached.position && run.nowMs >= reached.nowMs) {
      replay.onMoment?.();
      reached = { position: run.position, nowMs: run.nowMs };
    }
    const { position } = run;
    if (done) return value ? { reason: value.reason === 'error' ? 'bad-input' : 'too-long', position } : note;
    const isOverLimit = moments > MOMENTS_MAX || work.steps > SHELL_STEPS_MAX || work.units > SHELL_UNITS_MAX;
    if (isOverLimit) return { reason: 'too-long', position };
    yield value;
  }
}
