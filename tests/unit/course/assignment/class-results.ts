/** Small assignments, hand-ins and results for the tests of the results page. */
import { type Assignment, assignmentId } from '#course/assignment/assignment.ts';
import type { HandIn } from '#course/assignment/hand-in.ts';
import type { TaskResult, TaskStatus } from '#course/assignment/result.ts';

export const ASSIGNMENT: Assignment = {
  title: 'Day 1',
  note: '',
  createdAt: 1,
  tasks: [
    { id: 't1', kind: 'lesson', title: 'Quorum', lesson: 'L1.1' },
    { id: 't2', kind: 'drill', title: 'Red node', case: 1 },
    { id: 't3', kind: 'quiz', title: 'Votes', questions: ['M1-Q1'], seed: 1 },
  ],
};

export function handInOf(name: string, rest: Partial<HandIn> = {}, assignment = ASSIGNMENT): HandIn {
  return {
    assignment: { id: assignmentId(assignment), title: assignment.title },
    name,
    handedInAt: new Date(2026, 2, 5, 9, 7, 0).getTime(),
    work: { t1: { isRead: true } },
    ...rest,
  };
}

/** Builds a task result. `goals` has one character per goal: `+` is met, `-` is missed and `.` was not reached. */
export function resultOf(task: string, status: TaskStatus, goals = '', rest = {}): TaskResult {
  const items = [...goals].map((sign, index) => ({
    id: `g${index + 1}`,
    text: `Goal ${index + 1}`,
    isMet: sign === '+',
    isUnreached: sign === '.',
  }));
  return { task, status, items, help: {}, ...rest };
}

export const gradesOf = (...results: readonly TaskResult[]) =>
  new Map(results.map((result) => [result.task, result]));
