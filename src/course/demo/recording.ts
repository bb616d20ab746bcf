/** A demo that a presenter has recorded, as plain data, and the steps that play it. */
import * as z from 'zod/mini';
import { keySchema, lineSchema, requestSchema, typeSchema } from '#shell/session/inputs.ts';
import { faultSchema } from '#simulator/hardware/faults.ts';
import { inputName } from '#simulator/kernel/input-name.ts';
import type { Step } from '../exercise/exercise.ts';
import type { ScriptLine } from '../script/script.ts';
import { HIGHLIGHT_LENGTH_MAX, highlightPattern } from './highlight.ts';
import { type DemoPlan, LAYOUTS } from './plan.ts';

export const STEPS_MAX = 100;
export const ACTIONS_MAX = 2000;
export const WAIT_MS_MAX = 3_600_000;
const TIMEOUT_MS = 600_000;

const name = z.string().check(z.maxLength(64));
const delay = z.int().check(z.gte(0), z.lte(WAIT_MS_MAX));

export const recordedInput = z.discriminatedUnion('kind', [
  z.extend(lineSchema(), { kind: z.literal('shell.line') }),
  z.extend(keySchema(), { kind: z.literal('shell.key') }),
  z.extend(typeSchema(), { kind: z.literal('shell.type') }),
  z.extend(requestSchema(), { kind: z.literal('shell.request') }),
  z.object({ kind: z.literal('hardware.fault'), fault: faultSchema }),
  z.object({ kind: z.literal('zfs.fill'), host: inputName, pool: name, isFull: z.boolean() }),
  z.object({ kind: z.literal('guests.kill'), host: inputName, vmid: name }),
]);

export const recordedStep = z.object({
  id: z.int(),
  title: z.string().check(z.maxLength(80)),
  caption: z.string().check(z.maxLength(200)),
  /** The caption shown after the step has been played. */
  result: z.optional(z.string().check(z.maxLength(200))),
  /** The text of the output line to highlight. */
  highlight: z.optional(z.string().check(z.maxLength(HIGHLIGHT_LENGTH_MAX))),
  layout: z.optional(z.enum(LAYOUTS)),
  actions: z
    .array(z.object({ afterMs: delay, input: recordedInput }))
    .check(z.minLength(1), z.maxLength(ACTIONS_MAX)),
  waitMs: delay,
  keepsRunning: z.boolean(),
  /** Exit code of the step's command, if it has one that ended. */
  exitCode: z.optional(z.int()),
  /** Fingerprint of the hosts' state after the step. */
  state: z.string().check(z.maxLength(20)),
  /** Fingerprint of the states that take time to settle, from `progressFingerprint`. Absent in older decks. */
  progress: z.optional(z.string().check(z.maxLength(20))),
});

export type RecordedInput = z.infer<typeof recordedInput>;
export type RecordedStep = z.infer<typeof recordedStep>;

export type StepOutcome = Pick<RecordedStep, 'state' | 'progress' | 'exitCode'>;

export function hasRecordedState({ state, progress }: Partial<StepOutcome>, outcome: StepOutcome): boolean {
  return outcome.state === state && (progress === undefined || outcome.progress === progress);
}

export function endsAsRecorded(step: StepOutcome, outcome: StepOutcome | undefined): boolean {
  return outcome !== undefined && outcome.exitCode === step.exitCode && hasRecordedState(step, outcome);
}

/** Returns the command line that begins the step and where it runs. Undefined if the step begins with a fault. */
export function commandOf({ actions }: Pick<RecordedStep, 'actions'>) {
  const first = actions[0]?.input;
  if (first?.kind === 'shell.request') return { on: first.host, line: first.line };
  return first?.kind === 'shell.line' ? { on: first.session, line: first.text } : undefined;
}

/**
 * Converts a recorded step to script lines. The script waits for the command to end, because after an edit of the
 * demo it may take longer than in the recording.
 */
function linesOf({ actions, waitMs, keepsRunning }: RecordedStep): readonly ScriptLine[] {
  const lineOf = (input: RecordedInput, isFirst: boolean): ScriptLine => {
    if (input.kind !== 'shell.line') return { kind: 'input', input };
    const { session: host, text } = input;
    if (!isFirst) return { kind: 'answer', host, text };
    return { kind: 'command', host, text, isRecorded: true, exit: keepsRunning ? 'any' : 'ends' };
  };
  return [
    ...actions.flatMap(({ afterMs, input }, index): ScriptLine[] => [
      { kind: 'advance', ms: afterMs },
      lineOf(input, index === 0),
    ]),
    { kind: 'advance', ms: waitMs },
  ];
}

const idOf = ({ id }: RecordedStep) => `step-${id}`;

export function planOfRecording(steps: readonly RecordedStep[]): DemoPlan {
  return {
    layouts: Object.fromEntries(steps.flatMap((step) => (step.layout ? [[idOf(step), step.layout]] : []))),
  };
}

export function playableSteps(steps: readonly RecordedStep[]): readonly Step[] {
  return steps.map((step) => ({
    id: idOf(step),
    title: step.title,
    task: step.caption,
    solution: linesOf(step),
    timeoutMs: TIMEOUT_MS,
    done: step.result ?? '',
    notes: '',
    hints: [],
    goals: [],
    guards: [],
    advice: [],
    buttons: [],
    questions: [],
    show: step.highlight?.trim() ? [highlightPattern(step.highlight)] : [],
  }));
}
