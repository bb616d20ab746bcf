/** Turns a run into steps, one for each command, click and fault. A demo plays them; an exercise writes them as scripts. */
import type { SessionState, ShellWorld } from '#shell/types.ts';
import { cloneWorld, type JournalEntry, type Simulation } from '#simulator/kernel/simulation.ts';
import { isMilestone } from '#simulator/story/milestones.ts';
import type { Task } from '../base/task.ts';
import { clicksAsCommands, isAtPrompt, type RecordedRun } from './clicks-as-commands.ts';
import { POLL_MS } from './player.ts';
import { printedWords, progressFingerprint } from './recorded-state.ts';
import {
  ACTIONS_MAX,
  commandOf,
  endsAsRecorded,
  type RecordedInput,
  type RecordedStep,
  recordedInput,
  STEPS_MAX,
  type StepOutcome,
  WAIT_MS_MAX,
} from './recording.ts';
import { replayRecording, stepOutcome } from './verify-recording.ts';

/** Extra time after a step's last event, so that the cluster picture and the logs can catch up. */
const SETTLE_MS = 1000;
const SLICE_MS = 1000;
const RUN_MS_MAX = 6 * 3_600_000;

export type RecordingProblem = 'empty' | 'too-many-steps' | 'too-long';

/** The virtual time between two inputs: `wholeMs` in total, and `activeMs` until the last output or notable event. */
export interface Gap {
  readonly wholeMs: number;
  readonly activeMs: number;
  /**
   * The time until the cluster's state last changed. A recorded demo has no goals to wait for, so it waits this long.
   */
  readonly unsettledMs: number;
}

export interface TimedInput {
  readonly input: RecordedInput;
  /** State of the receiving terminal before the input. */
  readonly terminal: Pick<SessionState, 'mode' | 'promptText' | 'pendingInput' | 'host'> | undefined;
  /** Whether the terminal was busy after the input. */
  readonly leftBusy: boolean;
  readonly atMs: number;
  gap: Gap;
}

export interface StepDraft {
  readonly inputs: TimedInput[];
  readonly firstEvent: number;
  readonly firstChunk: number;
  /** Set if the step comes from a `markEntry` and has no inputs: the World at that moment and the gap after it. */
  readonly mark?: { readonly world: Readonly<ShellWorld>; gap: Gap };
  end?: StepOutcome & Pick<RecordedStep, 'keepsRunning'>;
  words?: string;
}

const NO_GAP: Gap = { wholeMs: 0, activeMs: 0, unsettledMs: 0 };

/** Creates an entry that marks a moment in a run. It uses `advance`, which never otherwise occurs in a journal. */
export const markEntry = (atMs: number): JournalEntry => ({ atMs, input: { kind: 'advance', ms: 0 } });

/** Returns the length of a gap without the idle time at its end. */
export const trimmedMs = ({ wholeMs, activeMs }: Gap): number => Math.min(wholeMs, activeMs + SETTLE_MS);

/** Returns the terminal session that an input goes to. For a click, that is the session of its host. */
export function sessionOf(input: RecordedInput): string | undefined {
  if (input.kind === 'shell.request') return input.host;
  return 'session' in input ? input.session : undefined;
}

function terminalOf(world: Readonly<ShellWorld>, input: RecordedInput): TimedInput['terminal'] {
  const state = world.shell.sessions[sessionOf(input) ?? ''];
  if (!state) return undefined;
  const { mode, promptText, pendingInput, host } = state;
  return { mode, promptText, pendingInput, host };
}

/** Advances to `untilMs` and returns when the last noteworthy thing happened and when the cluster settled. */
function* advance(
  simulation: Simulation<ShellWorld>,
  untilMs: number,
  progress: number,
): Task<{ activeUntilMs: number; settledAtMs: number }> {
  let activeUntilMs = 0;
  let settledAtMs = 0;
  let state = progressFingerprint(simulation.world);
  while (simulation.nowMs < untilMs) {
    const firstEvent = simulation.world.events.length;
    simulation.apply({ kind: 'advance', ms: Math.min(SLICE_MS, untilMs - simulation.nowMs) });
    const { world } = simulation;
    // Ignore scheduled replication, which never stops. If a demo depends on it, `recordSteps` falls back to the
    // untrimmed waits.
    const last = world.events
      .slice(firstEvent)
      .findLast(
        (event) =>
          event.type === 'shell.command-ended' ||
          (event.type !== 'replication.ended' && isMilestone(event, world)),
      );
    activeUntilMs = Math.max(activeUntilMs, last?.atMs ?? 0, world.output.at(-1)?.atMs ?? 0);
    const before = state;
    if (world.events.length > firstEvent) state = progressFingerprint(world);
    if (state !== before) settledAtMs = simulation.nowMs;
    yield progress;
  }
  return { activeUntilMs, settledAtMs };
}

/**
 * Whether an input begins a new step. Answers, keys and continuation lines belong to the step before them, as do
 * faults from the same click.
 */
function beginsStep(world: Readonly<ShellWorld>, input: RecordedInput, draft: StepDraft): boolean {
  if ('session' in input) return input.kind === 'shell.line' && isAtPrompt(world, input.session);
  const last = draft.inputs.at(-1);
  if (input.kind === 'shell.request' || last?.input.kind === 'shell.request') return true;
  return !last || 'session' in last.input || last.gap.wholeMs > 0;
}

function endDraft(world: Readonly<ShellWorld>, draft: StepDraft | undefined): void {
  if (!draft) return;
  const step = { actions: draft.inputs.map(({ input }) => ({ afterMs: 0, input })) };
  const keepsRunning = world.shell.sessions[commandOf(step)?.on ?? '']?.mode === 'busy';
  draft.end = { ...stepOutcome(world, step, draft.firstEvent), keepsRunning };
  draft.words = printedWords(world.output.slice(draft.firstChunk));
}

function* draftSteps(simulation: Simulation<ShellWorld>, run: RecordedRun): Task<StepDraft[]> {
  const shiftMs = simulation.nowMs - run.startMs;
  const drafts: StepDraft[] = [];
  let inputAtMs = simulation.nowMs;
  function* passTime(untilMs: number, progress: number): Task<void> {
    const { activeUntilMs, settledAtMs } = yield* advance(simulation, untilMs + shiftMs, progress);
    const last = drafts.at(-1)?.inputs.at(-1) ?? drafts.at(-1)?.mark;
    if (!last) return;
    const activeMs = Math.max(last.gap.activeMs, activeUntilMs - inputAtMs);
    const unsettledMs = Math.max(last.gap.unsettledMs, settledAtMs - inputAtMs);
    last.gap = { wholeMs: simulation.nowMs - inputAtMs, activeMs, unsettledMs };
  }
  for (const [index, entry] of run.entries.entries()) {
    yield* passTime(entry.atMs, index / run.entries.length / 2);
    const { world } = simulation;
    const input = recordedInput.safeParse(entry.input).data;
    const isBlank =
      input?.kind === 'shell.line' && input.text.trim() === '' && isAtPrompt(world, input.session);
    if (entry.input.kind === 'advance') {
      const mark = { world: cloneWorld(world, ['events', 'output']), gap: NO_GAP };
      drafts.push({ inputs: [], firstEvent: world.events.length, firstChunk: world.output.length, mark });
      inputAtMs = simulation.nowMs;
    } else if (input && !isBlank) {
      const draft = drafts.at(-1);
      if (!draft || draft.mark || beginsStep(world, input, draft)) {
        endDraft(world, draft);
        drafts.push({ inputs: [], firstEvent: world.events.length, firstChunk: world.output.length });
      }
      const terminal = terminalOf(world, input);
      inputAtMs = simulation.nowMs;
      simulation.apply(entry.input);
      const leftBusy = terminalOf(simulation.world, input)?.mode === 'busy';
      drafts.at(-1)?.inputs.push({ input, terminal, leftBusy, atMs: inputAtMs, gap: NO_GAP });
    } else simulation.apply(entry.input);
  }
  yield* passTime(run.endMs, 0.5);
  endDraft(simulation.world, drafts.at(-1));
  return drafts;
}

function toSteps(drafts: readonly StepDraft[], msOf: (gap: Gap) => number): RecordedStep[] {
  const delay = (gap: Gap | undefined) =>
    gap ? Math.min(WAIT_MS_MAX, Math.ceil(msOf(gap) / POLL_MS) * POLL_MS) : 0;
  return drafts.map(({ inputs, end }, id) => ({
    id,
    title: '',
    caption: '',
    actions: inputs.map(({ input }, index) => ({ afterMs: delay(inputs[index - 1]?.gap), input })),
    waitMs: delay(inputs.at(-1)?.gap),
    state: '',
    keepsRunning: false,
    ...end,
  }));
}

/**
 * Groups the run's inputs into step drafts, with clicks converted to commands. `begin` creates a fresh run of the
 * same Start.
 */
export function* draftRun(
  begin: () => Task<Simulation<ShellWorld>>,
  run: RecordedRun,
): Task<StepDraft[] | RecordingProblem> {
  if (run.endMs - run.startMs > RUN_MS_MAX) return 'too-long';
  if (run.entries.length > ACTIONS_MAX) return 'too-many-steps';
  const hasClicks = run.entries.some(({ input }) => input.kind === 'shell.request');
  const typed = hasClicks ? yield* clicksAsCommands(yield* begin(), run) : run;
  const drafts = yield* draftSteps(yield* begin(), typed);
  return drafts.length === 0 ? 'empty' : drafts;
}

/**
 * Converts a run to demo steps with empty titles. Idle time is trimmed, unless that changes a step's outcome or
 * output.
 */
export function* recordSteps(
  begin: () => Task<Simulation<ShellWorld>>,
  run: RecordedRun,
): Task<RecordedStep[] | RecordingProblem> {
  const drafts = yield* draftRun(begin, run);
  if (typeof drafts === 'string') return drafts;
  if (drafts.length > STEPS_MAX) return 'too-many-steps';
  const words = drafts.map((draft) => draft.words);
  const trimmed = toSteps(drafts, (gap) =>
    trimmedMs({ ...gap, activeMs: Math.max(gap.activeMs, gap.unsettledMs) }),
  );
  const whole = toSteps(drafts, ({ wholeMs }) => wholeMs);
  function* lastChanged(steps: readonly RecordedStep[]): Task<number> {
    const replayed = yield* replayRecording(yield* begin(), steps);
    return steps.findLastIndex(
      (step, at) => !endsAsRecorded(step, replayed[at]?.outcome) || replayed[at]?.words !== words[at],
    );
  }
  const changed = yield* lastChanged(trimmed);
  if (changed < 0) return trimmed;
  const partly = [...whole.slice(0, changed), ...trimmed.slice(changed)];
  return (yield* lastChanged(partly)) < 0 ? partly : whole;
}
