/**
 * Encodes the demo's position in its script as link fields that accompany the recorded run:
 * `step:plug,phase:done,marks:…`. A mark is the point in the run at which a step begins.
 */
import type { PlayerSnapshot, StepMark } from '#course/demo/player.ts';
import type { Step } from '#course/exercise/exercise.ts';
import type { RunMark } from '#course/script/target.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import type { InputMode } from '../../workbench/input-mode.ts';
import { type Phase, type PlaybackStatus, shownIndex } from './model.ts';

export interface DemoPosition {
  readonly stepIndex: number;
  readonly phase: Phase;
  readonly isTakenOver: boolean;
  readonly form?: InputMode;
  readonly marks: readonly (StepMark | undefined)[];
  /** Where the script continued after the viewer's changes, if that was in the current step. */
  readonly resumedAt?: RunMark | undefined;
}

export function positionOf(play: PlaybackStatus, { marks, resumedAt }: PlayerSnapshot): DemoPosition {
  return { ...play, isTakenOver: play.state.kind === 'taken-over', marks, resumedAt };
}

const PHASES = ['ready', 'running', 'done'] as const;

function encodeMark(mark: StepMark | undefined): string {
  return mark ? `${mark.position}.${mark.atMs}.${mark.output ?? 0}` : '';
}

function decodeMark(text = ''): StepMark | undefined {
  const match = /^(\d+)\.(\d+)\.(\d+)$/.exec(text);
  return match ? { position: Number(match[1]), atMs: Number(match[2]), output: Number(match[3]) } : undefined;
}

/**
 * Encodes a position as link fields. Only the start and end marks of the shown step are saved; the player reaches
 * other steps by replaying the script.
 */
export function encodePosition(steps: readonly Step[], position: DemoPosition): Fields {
  const shownStepIndex = shownIndex(position);
  const marks = position.marks.slice(shownStepIndex, shownStepIndex + 2).map(encodeMark);
  const fields = {
    step: steps[shownStepIndex]?.id ?? '',
    phase: position.phase,
    marks: marks.join('-') || '-',
  };
  return {
    ...fields,
    ...(position.isTakenOver && { manual: '1' }),
    ...(position.resumedAt && { resumed: encodeMark(position.resumedAt) }),
    ...(position.form === 'click' && { form: 'click' }),
  };
}

/** Encodes the span of the journal that holds the viewer's own inputs, from the first to after the last. */
export function encodeOwnInputs(positions: readonly number[]): Fields {
  return { own: `${positions[0] ?? 0}-${(positions.at(-1) ?? -1) + 1}` };
}

/**
 * Returns the span that `encodeOwnInputs` has written. A link without one says at most that there are changes, so
 * they may be anywhere before the point from which the script went on.
 */
export function decodeOwnInputs(fields: Fields, position: DemoPosition): readonly [number, number] {
  const span = /^(\d+)-(\d+)$/.exec(fields.own ?? '');
  if (span) return [Number(span[1]), Number(span[2])];
  if (position.isTakenOver) return [0, Number.POSITIVE_INFINITY];
  const scriptFrom = position.resumedAt ?? (fields.changed ? position.marks[position.stepIndex] : undefined);
  return [0, scriptFrom?.position ?? 0];
}

/**
 * Parses a position from link fields. Returns undefined if they name no known position, as in links that hold only a
 * run.
 */
export function decodePosition(steps: readonly Step[], fields: Fields): DemoPosition | undefined {
  const shownStepIndex = steps.findIndex(({ id }) => id === fields.step);
  const phase = PHASES.find((one) => one === fields.phase);
  if (shownStepIndex < 0 || !phase) return undefined;
  const stepIndex = phase === 'done' ? shownStepIndex + 1 : shownStepIndex;
  const saved = fields.marks?.split('-') ?? [];
  const marks = Array.from({ length: stepIndex + 1 }, (_, index) =>
    decodeMark(saved[index - shownStepIndex]),
  );
  return {
    stepIndex,
    phase,
    marks,
    isTakenOver: fields.manual === '1',
    resumedAt: decodeMark(fields.resumed),
  };
}
