/** The assignment file format: a fixed set of tasks that a trainer hands out. */
import * as z from 'zod/mini';
import { fingerprintOf } from '../base/fingerprint.ts';
import { OLDEST_REVISION } from '../exercise/revision.ts';
import type { FileProblem } from '../files/problem.ts';
import {
  type FileFormat,
  normalizeUnicode,
  parseFields,
  readVersioned,
  writeVersioned,
} from '../files/versioned.ts';
import { parseStart } from '../start/schema.ts';
import type { Start } from '../start/start.ts';

export const ASSIGNMENT_FILE: FileFormat = { format: 'quorate-assignment', version: 3, bytesMax: 2_000_000 };

export const ASSIGNMENT_LIMITS = {
  tasks: 40,
  title: 200,
  note: 2000,
  questions: 200,
  /** The key of a picture question holds the facts of its case. */
  key: 5000,
  exercise: 1_000_000,
} as const;

const text = (max: number) => z.string().check(z.minLength(1), z.maxLength(max));

export const taskId = z.string().check(z.regex(/^t\d{1,4}$/));

/**
 * The fields that all tasks share. `title` is in the trainer's language; pages prefer the course's title for the
 * task, if there is one.
 */
const common = {
  id: taskId,
  title: text(ASSIGNMENT_LIMITS.title),
  /** The estimated time needed for the task. */
  minutes: z.optional(z.int().check(z.gte(0))),
};

/**
 * The fields of a quiz or exam task. The question keys fix the revision and variant of each question, and the seed
 * fixes the order of its options.
 */
const questionDraw = {
  questions: z
    .array(text(ASSIGNMENT_LIMITS.key))
    .check(z.minLength(1), z.maxLength(ASSIGNMENT_LIMITS.questions)),
  seed: z.int(),
};

/** The exercise's revision. It has no default here, because that would change the id of a released assignment. */
const revision = z.optional(z.int().check(z.gte(1)));

export const taskSchema = z.discriminatedUnion('kind', [
  z.object({ ...common, kind: z.literal('lesson'), lesson: text(20) }),
  z.object({
    ...common,
    kind: z.literal('lab'),
    lab: text(64),
    revision,
    /** The initial state of the simulated cluster. Absent for a lab without a cluster. */
    start: z.optional(z.custom<Start>((start) => parseStart(start).ok)),
  }),
  z.object({ ...common, kind: z.literal('drill'), case: z.int(), revision }),
  /** `file`: the text of an exercise file. */
  z.object({ ...common, kind: z.literal('exercise'), file: text(ASSIGNMENT_LIMITS.exercise) }),
  /** `part`: the id of the course's part, if this is its quiz. */
  z.object({ ...common, ...questionDraw, kind: z.literal('quiz'), part: z.optional(text(64)) }),
  /** The written part of the final exam. */
  z.object({ ...common, ...questionDraw, kind: z.literal('exam') }),
]);

const schema = z.object({
  title: text(ASSIGNMENT_LIMITS.title),
  note: z.string().check(z.maxLength(ASSIGNMENT_LIMITS.note)),
  /**
   * Creation time in milliseconds since 1970. Distinguishes assignments that give the same tasks to different
   * classes.
   */
  createdAt: z.int().check(z.gte(0), z.lte(8.64e15)),
  tasks: z.array(taskSchema).check(
    z.minLength(1),
    z.maxLength(ASSIGNMENT_LIMITS.tasks),
    z.refine((tasks) => new Set(tasks.map(({ id }) => id)).size === tasks.length),
  ),
});

export type Assignment = z.infer<typeof schema>;
export type AssignedTask = z.infer<typeof taskSchema>;
export type TaskOf<Kind extends AssignedTask['kind']> = Extract<AssignedTask, { kind: Kind }>;

/** A hash of the content without the file's version, so a hand-in matches only the assignment that it was made for. */
export function assignmentId({ title, note, createdAt, tasks }: Assignment): string {
  return fingerprintOf({ title, note, createdAt, tasks });
}

/** The revision that a task is played and graded by. */
export const assignedRevision = (task: TaskOf<'lab' | 'drill'>): number => task.revision ?? OLDEST_REVISION;

export const writeAssignment = (assignment: Assignment): string =>
  writeVersioned(ASSIGNMENT_FILE, assignment);

export function readAssignment(file: string): Assignment | FileProblem {
  const read = readVersioned(file, ASSIGNMENT_FILE);
  return 'problem' in read ? read : parseFields(schema, normalizeUnicode(read.data));
}
