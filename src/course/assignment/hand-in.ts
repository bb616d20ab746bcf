/**
 * The hand-in file format: a learner's work on one assignment. It holds inputs and answers, but neither a Start nor a
 * grade.
 */
import * as z from 'zod/mini';
import type { FileProblem } from '../files/problem.ts';
import { type FileFormat, parseFields, readVersioned, writeVersioned } from '../files/versioned.ts';
import { COUNTED_KINDS } from '../progress/help.ts';
import { answerSchema } from '../quiz/saved-round.ts';
import { RUN_LIMITS } from '../run/limits.ts';
import { ASSIGNMENT_LIMITS, taskId } from './assignment.ts';

export const HAND_IN_FILE: FileFormat = { format: 'quorate-hand-in', version: 1, bytesMax: 5_000_000 };

export const NAME_MAX = 100;

const count = z.int().check(z.gte(0), z.lte(8.64e15));

/** The learner's inputs to the simulated cluster. Times are virtual milliseconds since the end of the Start's setup. */
const journal = z.object({
  entries: z
    .array(z.object({ atMs: count, input: z.looseObject({ kind: z.string() }) }))
    .check(z.maxLength(RUN_LIMITS.inputs)),
  endMs: count,
  /**
   * The result of `outcomeOf` for the final cluster state on the learner's page. Grading compares its replay with
   * this.
   */
  outcome: z.optional(z.string().check(z.maxLength(20))),
});

/** A place in a journal: the number of entries before it, and the time. */
const moment = z.object({ position: count, atMs: count });

/**
 * An answer to a question. In a lab the right answer may depend on the cluster's state, so `at` records when it was
 * given.
 */
const given = z.object({ answer: answerSchema, at: z.optional(moment) });

export const workSchema = z.partial(
  z.object({
    journal,
    /** Revision of the exercise that was played. */
    revision: count,
    /**
     * The learner's answers. A quiz or exam stores the first answer under the question key; a lab stores the latest
     * under `step/question`.
     */
    answers: z.record(z.string(), given),
    /** The id of the cause that the learner named in a drill. */
    cause: z.string().check(z.maxLength(100)),
    /**
     * The place in the journal where each step began, by step id. This field and the following ones are
     * self-reported.
     */
    marks: z.record(z.string(), moment),
    help: z.partialRecord(z.enum(COUNTED_KINDS), count),
    isRead: z.boolean(),
  }),
);

const schema = z.object({
  /** The `assignmentId` and title of the assignment. */
  assignment: z.object({
    id: z.string().check(z.maxLength(20)),
    title: z.string().check(z.maxLength(ASSIGNMENT_LIMITS.title)),
  }),
  name: z.string().check(z.trim(), z.minLength(1), z.maxLength(NAME_MAX)),
  /** The time of the hand-in on the learner's clock, in milliseconds since 1970. */
  handedInAt: count,
  /** The work on each task, by task id. A task that was not begun is absent. */
  work: z.record(taskId, workSchema),
});

export type HandIn = z.infer<typeof schema>;
export type TaskWork = z.infer<typeof workSchema>;
export type Journal = z.infer<typeof journal>;
export type Moment = z.infer<typeof moment>;

export function writeHandIn(handIn: HandIn): string {
  return writeVersioned(HAND_IN_FILE, handIn);
}

export function readHandIn(file: string): HandIn | FileProblem {
  const read = readVersioned(file, HAND_IN_FILE);
  return 'problem' in read ? read : parseFields(schema, read.data);
}
