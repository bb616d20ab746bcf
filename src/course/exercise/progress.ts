/** Encodes a learner's progress as link fields. Steps are named by id; older released links use their positions. */
import type { RunMark } from '../script/target.ts';

type Fields = Readonly<Record<string, string>>;

export interface StepOrder {
  readonly steps: readonly { readonly id: string }[];
  readonly releasedSteps: readonly string[];
}

export interface Progress {
  /** Index of the current step; the number of steps when all are done. */
  readonly step: number;
  /** Index of a finished step whose result the learner has not left yet. */
  readonly result?: number | undefined;
  /** Answered questions and revealed hints of the current step. */
  readonly answered: readonly string[];
  readonly hints: number;
  /** The point in the run at which each step began, by step index. Times count from the end of the setup. */
  readonly marks: readonly (RunMark | undefined)[];
  /** The option that the learner predicted, by step id, or '' if the prediction was skipped. */
  readonly predicted: Fields;
  /** The ids of the finished steps whose goals were already met when the learner opened them. */
  readonly early?: readonly string[] | undefined;
}

export const NO_PROGRESS: Progress = { step: 0, answered: [], hints: 0, marks: [], predicted: {} };

const SEPARATOR = '~';
/** Marks the position after the last step. No id begins with an underscore. */
const END = '_end';

const isCount = (text: string) => /^\d{1,15}$/.test(text);
const readCount = (text = '') => (isCount(text) ? Number(text) : 0);
const readList = (text = '') => text.split(SEPARATOR).filter((item) => item !== '');

/** Returns the index of the step with this id or legacy position, or -1 if it does not exist. */
function indexOf(name: string, { steps, releasedSteps }: StepOrder): number {
  const id = isCount(name) ? (releasedSteps[Number(name)] ?? END) : name;
  return id === END ? steps.length : steps.findIndex((step) => step.id === id);
}

/** Parses progress from link fields. A missing or malformed field counts as no progress. */
export function readProgress(fields: Fields, order: StepOrder): Progress {
  const marks = readList(fields.marks).map((mark, position) => {
    const [, name = String(position), count, atMs] = /^(?:(.+)\.)?(\d*)-(\d*)$/.exec(mark) ?? [];
    return { index: indexOf(name, order), position: readCount(count), atMs: readCount(atMs) };
  });
  const result = indexOf(fields.result ?? '', order);
  return {
    ...(result < 0 ? {} : { result }),
    ...(fields.early ? { early: readList(fields.early) } : {}),
    step: Math.max(0, indexOf(fields.step ?? '', order)),
    answered: readList(fields.answered),
    hints: readCount(fields.hints),
    marks: Array.from({ length: order.steps.length + 1 }, (_, index) =>
      marks.find((mark) => mark.index === index),
    ),
    predicted: Object.fromEntries(readList(fields.predicted).map((pair) => [...pair.split('.'), ''])),
  };
}

export function writeProgress(
  { step, result = step, answered, hints, marks, predicted, early = [] }: Progress,
  { steps }: StepOrder,
): Fields {
  const idOf = (index: number) => steps[index]?.id ?? END;
  const begun = marks.flatMap((mark, index) =>
    mark && index > 0 ? `${idOf(index)}.${mark.position}-${mark.atMs}` : [],
  );
  const fields = {
    step: idOf(step),
    result: result < step ? idOf(result) : '',
    answered: answered.join(SEPARATOR),
    hints: hints > 0 ? String(hints) : '',
    marks: begun.join(SEPARATOR),
    early: early.join(SEPARATOR),
    predicted: Object.entries(predicted)
      .map((pair) => pair.join('.'))
      .join(SEPARATOR),
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== ''));
}
