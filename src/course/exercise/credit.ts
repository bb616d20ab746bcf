/** What a learner has done in a lab themselves. It is kept in the record and never in a link, so a link earns nothing. */
import { type LearnerRecord, readEntry, withEntry } from '../record/record.ts';

export type LabEvent =
  | { readonly kind: 'hint' | 'solution' }
  /** A step was finished or, with `question`, one of its questions was answered correctly. */
  | { readonly kind: 'done'; readonly step: string; readonly question?: string };

interface LabOutline {
  readonly id: string;
  readonly steps: readonly {
    readonly id: string;
    readonly questions?: readonly { readonly id: string }[];
  }[];
}

const taskName = (step: string, question?: string) => (question ? `${step}/${question}` : step);

function tasksOf({ steps }: LabOutline): readonly string[] {
  return steps.flatMap(({ id, questions = [] }) => [id, ...questions.map((one) => taskName(id, one.id))]);
}

/** The lab counts as finished once every step and question was done. Of several passes, the one with the least help stays. */
export function withLabEvent(
  record: LearnerRecord,
  lab: LabOutline,
  event: LabEvent,
  nowMs: number,
): LearnerRecord {
  const key = `lab:${lab.id}`;
  const tally = readEntry(record, 'runs', key) ?? {};
  const count = (text: string | undefined, kind: LabEvent['kind']) =>
    (/^\d{1,9}$/.test(text ?? '') ? Number(text) : 0) + Number(event.kind === kind);
  const hints = count(tally.hints, 'hint');
  const solutions = count(tally.solutions, 'solution');
  const done = new Set(tally.done ? tally.done.split('~') : []);
  if (event.kind === 'done') done.add(taskName(event.step, event.question));
  if (!tasksOf(lab).every((task) => done.has(task))) {
    const next = { done: [...done].join('~'), hints: String(hints), solutions: String(solutions) };
    return withEntry(record, 'runs', key, next, nowMs);
  }
  const before = readEntry(record, 'labs', lab.id);
  const isBetter = !before || hints + solutions < before.hints + before.solutions;
  const result = isBetter ? { finishedAt: nowMs, hints, solutions } : before;
  return withEntry(withEntry(record, 'runs', key, undefined, nowMs), 'labs', lab.id, result, nowMs);
}

export function labStatus(record: LearnerRecord, id: string): 'new' | 'started' | 'finished' | 'unaided' {
  const result = readEntry(record, 'labs', id);
  if (result) return result.hints + result.solutions === 0 ? 'unaided' : 'finished';
  return readEntry(record, 'runs', `lab:${id}`) ? 'started' : 'new';
}
