/** How far a learner is with a task. */

import { readQuestionWork } from '../quiz/question-work.ts';
import { type LearnerRecord, readEntry } from '../record/record.ts';
import type { AssignedTask } from './assignment.ts';
import { failureKey, runStatusOf } from './run-work.ts';
import { workKey } from './saved.ts';

export type TaskProgress = 'new' | 'started' | 'done';

export function progressOf(record: LearnerRecord, id: string, task: AssignedTask): TaskProgress {
  if (task.kind === 'lesson') return readEntry(record, 'lessons', task.lesson) ? 'done' : 'new';
  const fields = readEntry(record, 'runs', workKey(id, task.id));
  if (!fields) return 'new';
  if (task.kind !== 'quiz' && task.kind !== 'exam') return runStatusOf(fields);
  return readQuestionWork(fields).isFinished ? 'done' : 'started';
}

/** The task's page has judged the finished lab or drill, and it has not passed. */
export function hasFailed(record: LearnerRecord, id: string, task: AssignedTask): boolean {
  const key = workKey(id, task.id);
  const fields = readEntry(record, 'runs', key) ?? {};
  return (
    runStatusOf(fields) === 'done' &&
    readEntry(record, 'runs', failureKey(key))?.marks === (fields.marks ?? '')
  );
}
