/** What a learner has done in a lab themselves. It is kept in the record and never in a link, so a link earns nothing. */

import { type LearnerRecord, readEntry, withEntry } from '../record/record.ts';
import { type HelpKind, helpVerdict, NO_HELP, readHelp, withHelp, writeHelp } from './help.ts';

export type LabEvent =
  | { readonly kind: HelpKind | 'predicted' }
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

/** The lab counts as finished once every step and question was done. Only the first pass can be a first try, so its result stays. */
export function withLabEvent(
  record: LearnerRecord,
  lab: LabOutline,
  event: LabEvent,
  nowMs: number,
): LearnerRecord {
  if (readEntry(record, 'labs', lab.id)) return record;
  const key = `lab:${lab.id}`;
  const tally = readEntry(record, 'runs', key);
  const before = tally ? readHelp(tally) : NO_HELP;
  const help = event.kind === 'done' || event.kind === 'predicted' ? before : withHelp(before, event.kind);
  const done = new Set(tally?.done ? tally.done.split('~') : []);
  if (event.kind === 'done') done.add(taskName(event.step, event.question));
  if (!tasksOf(lab).every((task) => done.has(task)))
    return withEntry(record, 'runs', key, { done: [...done].join('~'), ...writeHelp(help) }, nowMs);
  const result = { finishedAt: nowMs, hints: 0, solutions: 0, ...help };
  return withEntry(withEntry(record, 'runs', key, undefined, nowMs), 'labs', lab.id, result, nowMs);
}

/** `finished`: by a version that did not count every kind of help. */
export function labStatus(
  record: LearnerRecord,
  id: string,
): 'new' | 'started' | 'finished' | 'helped' | 'unaided' {
  const result = readEntry(record, 'labs', id);
  if (!result) return readEntry(record, 'runs', `lab:${id}`) ? 'started' : 'new';
  const verdict = helpVerdict(result);
  return verdict === 'unknown' ? 'finished' : verdict;
}
