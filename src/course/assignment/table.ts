/** The results of a class: a row for each hand-in, totals, and what most people missed. */
import { helpVerdict } from '../progress/help.ts';
import type { AssignedTask } from './assignment.ts';
import type { Journal } from './hand-in.ts';
import { nameKey, plainText } from './plain-text.ts';
import type { ReceivedHandIn } from './received.ts';
import type { GradedItem, TaskResult } from './result.ts';

/** The results of one hand-in, by task id. A task that has not been graded yet is absent. */
export type Grades = ReadonlyMap<string, TaskResult>;

export interface Row {
  readonly received: ReceivedHandIn;
  /** Another row has the same name: a second person, or a second hand-in. */
  readonly hasNamesake: boolean;
}

export interface TaskTotal {
  readonly graded: number;
  /** The number of learners who passed or, for a lesson, reported it as read. */
  readonly passed: number;
  readonly helped: number;
  readonly harmed: number;
}

export interface MissedItem extends Pick<GradedItem, 'id' | 'text'> {
  readonly task: AssignedTask;
  readonly missed: number;
  /** Number of learners who reached this item. */
  readonly of: number;
}

/** Returns one row per hand-in, sorted by name and then by time, regardless of the order of the files. */
export function rowsOf(handIns: readonly ReceivedHandIn[], lang: string): readonly Row[] {
  const { compare } = new Intl.Collator(lang, { numeric: true });
  const counts = new Map<string, number>();
  const keyed = handIns.map((received) => ({ received, name: nameKey(plainText(received.name)) }));
  for (const { name } of keyed) counts.set(name, (counts.get(name) ?? 0) + 1);
  return keyed
    .toSorted(
      (a, b) =>
        compare(a.name, b.name) ||
        a.received.handedInAt - b.received.handedInAt ||
        compare(a.received.key, b.received.key),
    )
    .map(({ received, name }) => ({ received, hasNamesake: (counts.get(name) ?? 0) > 1 }));
}

/** Whether the learner attempted the task and it could be graded. */
export function isAttempt({ status }: TaskResult): boolean {
  return status === 'passed' || status === 'not-passed';
}

/** Counts the goals and questions that are met, except goals flagged as already met at the start. */
export function metCount({ items }: TaskResult): number {
  return items.filter(({ isMet, isUnchanged }) => isMet && !isUnchanged).length;
}

/** Cuts a journal down to the part that was replayed for grading. */
export function gradedJournal(journal: Journal, { note }: TaskResult): Journal {
  if (!note || !('position' in note)) return journal;
  const entries = journal.entries.slice(0, note.position);
  const lastMs = entries.at(-1)?.atMs ?? 0;
  const nextMs = Math.min(journal.entries[note.position]?.atMs ?? lastMs, journal.endMs);
  // The wait after the last entry may be what made the journal too long.
  return { entries, endMs: note.reason === 'too-long' ? lastMs : Math.max(lastMs, nextMs) };
}

/**
 * Counts the tasks that a learner passed. Lessons are excluded, because they are not checked. Returns undefined until
 * every task is graded.
 */
export function scoreOf(
  tasks: readonly AssignedTask[],
  grades: Grades,
): { readonly passed: number; readonly total: number } | undefined {
  if (!tasks.every(({ id }) => grades.has(id))) return undefined;
  const checked = tasks.filter(({ kind }) => kind !== 'lesson');
  const passed = checked.filter(({ id }) => grades.get(id)?.status === 'passed');
  return { passed: passed.length, total: checked.length };
}

const resultsOf = (task: AssignedTask, all: readonly Grades[]) =>
  all.flatMap((grades) => grades.get(task.id) ?? []);

export function totalOf(task: AssignedTask, all: readonly Grades[]): TaskTotal {
  const results = resultsOf(task, all);
  const success = task.kind === 'lesson' ? 'reported' : 'passed';
  return {
    graded: results.length,
    passed: results.filter(({ status }) => status === success).length,
    helped: results.filter(({ help }) => helpVerdict(help) === 'helped').length,
    harmed: results.filter(({ harms = [] }) => harms.length > 0).length,
  };
}

/**
 * Lists the goals and questions that learners missed, the most missed first, and otherwise in the order of the
 * assignment.
 */
export function missedItems(tasks: readonly AssignedTask[], all: readonly Grades[]): readonly MissedItem[] {
  const items = tasks.flatMap((task) => {
    const byId = new Map<string, MissedItem>();
    for (const result of resultsOf(task, all).filter(isAttempt))
      for (const { id, text, isMet } of result.items.filter(({ isUnreached }) => !isUnreached)) {
        const { missed, of } = byId.get(id) ?? { missed: 0, of: 0 };
        byId.set(id, { task, id, text, missed: missed + (isMet ? 0 : 1), of: of + 1 });
      }
    return [...byId.values()];
  });
  return items.filter(({ missed }) => missed > 0).sort((a, b) => b.missed - a.missed || a.of - b.of);
}
