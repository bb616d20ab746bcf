/** A learner's progress as the fields of a link. Released links have only `step`. */
import type { StageMark } from '../script/stage.ts';

type Fields = Readonly<Record<string, string>>;

export interface LabProgress {
  /** Index of the current step; the number of steps when the lab is complete. */
  readonly step: number;
  /** Answered questions and revealed hints of the current step. */
  readonly answered: readonly string[];
  readonly hints: number;
  /** Where each step began. Times count from the end of the setup. */
  readonly marks: readonly StageMark[];
}

const SEPARATOR = '~';

const readCount = (text = '') => (/^\d{1,15}$/.test(text) ? Number(text) : 0);
const readList = (text = '') => text.split(SEPARATOR).filter((item) => item !== '');

/** A field that is missing or malformed counts as no progress. */
export function readProgress(fields: Fields = {}): LabProgress {
  return {
    step: readCount(fields.step),
    answered: readList(fields.answered),
    hints: readCount(fields.hints),
    marks: readList(fields.marks).map((mark) => {
      const [position, atMs] = mark.split('-');
      return { position: readCount(position), atMs: readCount(atMs) };
    }),
  };
}

export function writeProgress({ step, answered, hints, marks }: LabProgress): Fields {
  const fields = {
    step: String(step),
    answered: answered.join(SEPARATOR),
    hints: hints > 0 ? String(hints) : '',
    marks: step > 0 ? marks.map(({ position, atMs }) => `${position}-${atMs}`).join(SEPARATOR) : '',
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== ''));
}
