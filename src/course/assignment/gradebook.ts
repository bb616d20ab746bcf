/** Stores the grading results received so far, and selects the next batch of hand-ins to grade. */
import type { AssignedTask } from './assignment.ts';
import type { HandIn } from './hand-in.ts';
import { type ReceivedHandIn, unpackWork } from './received.ts';
import type { GradedItem, TaskResult } from './result.ts';
import type { Grades } from './table.ts';

/**
 * The maximum size of a grading batch. Each batch is unpacked on its own and gets a new worker, whose heap grows with
 * the amount that it replays.
 */
const BATCH_LIMITS = { handIns: 50, journals: 25, bytes: 200_000 } as const;

const NO_GRADES: Grades = new Map();

export class Gradebook {
  /** A WeakMap, so that a removed hand-in's grades are garbage-collected. */
  readonly #grades = new WeakMap<ReceivedHandIn, Grades>();
  /**
   * Interns graded items by their JSON to save memory, because each result from the worker has its own copy of every
   * text.
   */
  readonly #items = new Map<string, GradedItem>();

  /** Returns a hand-in's grades. The map keeps its identity until another result is added. */
  readonly gradesOf = (received: ReceivedHandIn): Grades => this.#grades.get(received) ?? NO_GRADES;

  /** Stores a result, unless the task already has one. */
  add(received: ReceivedHandIn, result: TaskResult): void {
    const grades = this.gradesOf(received);
    if (grades.has(result.task)) return;
    const items = result.items.map((item) => this.#shared(item));
    this.#grades.set(received, new Map(grades).set(result.task, { ...result, items }));
  }

  ungraded(handIns: readonly ReceivedHandIn[], tasks: readonly AssignedTask[]): readonly ReceivedHandIn[] {
    return handIns.filter((received) => tasks.some(({ id }) => !this.gradesOf(received).has(id)));
  }

  /** Returns the hand-in without its graded work, so that resuming does not replay it. */
  remainingWork(received: ReceivedHandIn): HandIn {
    const { assignment, name, handedInAt } = received;
    const work = Object.entries(unpackWork(received)).filter(([task]) => !this.gradesOf(received).has(task));
    return { assignment, name, handedInAt, work: Object.fromEntries(work) };
  }

  #shared(item: GradedItem): GradedItem {
    const key = JSON.stringify(item);
    const known = this.#items.get(key) ?? item;
    this.#items.set(key, known);
    return known;
  }
}

/** Returns the next hand-ins that fit `BATCH_LIMITS`, and always at least one. */
export function nextBatch(ungraded: readonly ReceivedHandIn[]): readonly ReceivedHandIn[] {
  let bytes = 0;
  let journals = 0;
  return ungraded.slice(0, BATCH_LIMITS.handIns).filter(({ workBytes, journalCount }, index) => {
    bytes += workBytes;
    journals += journalCount;
    return index === 0 || (bytes <= BATCH_LIMITS.bytes && journals <= BATCH_LIMITS.journals);
  });
}
