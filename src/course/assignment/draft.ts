/** The draft of an assignment that a trainer is editing. */
import * as z from 'zod/mini';
import { parseJson } from '../base/json.ts';
import { draftFile } from '../files/draft-file.ts';
import type { FileProblem } from '../files/problem.ts';
import {
  ASSIGNMENT_FILE,
  ASSIGNMENT_LIMITS,
  type Assignment,
  readAssignment,
  taskSchema,
  writeAssignment,
} from './assignment.ts';
import type { NewTask } from './syllabus.ts';

const schema = z.object({ title: z.string(), note: z.string(), tasks: z.array(taskSchema) });

export type Draft = z.infer<typeof schema>;

export const assignmentDraftFile = draftFile('assignment', schema);

export const EMPTY_DRAFT: Draft = { title: '', note: '', tasks: [] };

export const isEmptyDraft = ({ title, note, tasks }: Draft) =>
  tasks.length === 0 && `${title}${note}`.trim() === '';

/** Parses a draft from JSON. Returns undefined if it is invalid. */
export function parseDraft(text: string): Draft | undefined {
  return schema.safeParse(parseJson(text)).data;
}

/** Returns a key for detecting duplicate tasks. */
function duplicateKey(task: NewTask): string {
  switch (task.kind) {
    case 'lesson':
      return `lesson ${task.lesson}`;
    case 'lab':
      return `lab ${task.lab}`;
    case 'drill':
      return `drill ${task.case}`;
    case 'exercise':
      return `exercise ${task.file}`;
    default:
      return `questions ${task.questions.join()}`;
  }
}

export function withTask(draft: Draft, task: NewTask): Draft | 'duplicate' | 'full' {
  const { tasks } = draft;
  if (tasks.some((other) => duplicateKey(other) === duplicateKey(task))) return 'duplicate';
  if (tasks.length >= ASSIGNMENT_LIMITS.tasks) return 'full';
  let number = 1;
  while (tasks.some(({ id }) => id === `t${number}`)) number++;
  const title = task.title.slice(0, ASSIGNMENT_LIMITS.title);
  return { ...draft, tasks: [...tasks, { ...task, title, id: `t${number}` }] };
}

/** Moves a task. Returns the draft unchanged if a position is out of range. */
export function withMovedTask(draft: Draft, from: number, to: number): Draft {
  const task = draft.tasks[from];
  if (!task || to < 0 || to >= draft.tasks.length) return draft;
  return { ...draft, tasks: draft.tasks.toSpliced(from, 1).toSpliced(to, 0, task) };
}

/** Converts the draft to the final assignment, or returns the problem that would make its file unreadable. */
export function finalizeDraft({ title, note, tasks }: Draft, nowMs: number): Assignment | FileProblem {
  const file = writeAssignment({
    title: title.trim(),
    note: note.trim(),
    createdAt: nowMs,
    tasks: tasks.map((task, at) => ({ ...task, id: `t${at + 1}` })),
  });
  const { bytesMax } = ASSIGNMENT_FILE;
  if (new TextEncoder().encode(file).length > bytesMax) return { problem: 'too-large', bytesMax };
  return readAssignment(file);
}
