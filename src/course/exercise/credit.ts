/**
 * Credits a learner's own work in a lab. It is stored in the saved progress, never in a link, so opening a link earns
 * no credit.
 */

import { type HelpKind, helpVerdict, NO_HELP, readHelp, withHelp, writeHelp } from '../progress/help.ts';
import { BUILD_A_CLUSTER_ID } from '../progress/progress.ts';
import { readEntry, type SavedProgress, withEntry } from '../progress/saved-progress.ts';
import type { Answer } from '../quiz/grade.ts';

export type LabEvent =
  | { readonly kind: HelpKind | 'predicted' | 'continued' }
  /** A step was finished or, with `question`, one of its questions was answered correctly. */
  | {
      readonly kind: 'done';
      readonly step: string;
      readonly question?: string;
      readonly answer?: Answer | undefined;
    };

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

const tallyKey = (id: string) => `lab:${id}`;

/**
 * Counts one use of help in a lab. Once the lab has been finished, its result is final and further help is not
 * counted.
 */
export function withLabHelp(record: SavedProgress, id: string, kind: HelpKind, nowMs: number): SavedProgress {
  if (readEntry(record, 'labs', id)) return record;
  const tally = readEntry(record, 'runs', tallyKey(id)) ?? writeHelp(NO_HELP);
  return withEntry(
    record,
    'runs',
    tallyKey(id),
    { ...tally, ...writeHelp(withHelp(readHelp(tally), kind)) },
    nowMs,
  );
}

/** Records a lab event in the saved progress. The lab counts as finished once every step and question is done. */
export function withLabEvent(
  record: SavedProgress,
  lab: LabOutline,
  event: LabEvent,
  nowMs: number,
): SavedProgress {
  if (event.kind === 'predicted' || event.kind === 'continued' || readEntry(record, 'labs', lab.id))
    return record;
  if (event.kind !== 'done') return withLabHelp(record, lab.id, event.kind, nowMs);
  const key = tallyKey(lab.id);
  const tally = readEntry(record, 'runs', key) ?? writeHelp(NO_HELP);
  const done = new Set(tally.done ? tally.done.split('~') : []).add(taskName(event.step, event.question));
  if (!tasksOf(lab).every((task) => done.has(task)))
    return withEntry(record, 'runs', key, { ...tally, done: [...done].join('~') }, nowMs);
  const result = { finishedAt: nowMs, hints: 0, solutions: 0, ...readHelp(tally) };
  return withEntry(withEntry(record, 'runs', key, undefined, nowMs), 'labs', lab.id, result, nowMs);
}

export function labStatus(record: SavedProgress, id: string): 'new' | 'started' | 'helped' | 'unaided' {
  const result = readEntry(record, 'labs', id);
  if (!result) return readEntry(record, 'runs', tallyKey(id)) ? 'started' : 'new';
  return helpVerdict(result) === 'helped' ? 'helped' : 'unaided';
}

/** Whether the learner has done these steps of "Build a cluster", and nothing yet in the lab that repeats them. */
export function isRepeat(record: SavedProgress, id: string, firstHourSteps: readonly string[]): boolean {
  if (readEntry(record, 'labs', id) || readEntry(record, 'runs', tallyKey(id))?.done) return false;
  if (readEntry(record, 'labs', BUILD_A_CLUSTER_ID)) return true;
  const done = readEntry(record, 'runs', tallyKey(BUILD_A_CLUSTER_ID))?.done?.split('~') ?? [];
  return firstHourSteps.every((step) => done.includes(step));
}
