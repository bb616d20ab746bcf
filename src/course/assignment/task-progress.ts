/** Reads a learner's progress on an assigned task from the saved progress. */

import { readEntry, type SavedProgress } from '../progress/saved-progress.ts';
import { readQuestionWork } from '../quiz/question-work.ts';
import type { AssignedTask } from './assignment.ts';
import { runStatusOf } from './run-work.ts';
import { workKey } from './saved.ts';

export type TaskProgress = 'new' | 'started' | 'done';

export function progressOf(record: SavedProgress, id: string, task: AssignedTask): TaskProgress {
  if (task.kind === 'lesson') return readEntry(record, 'lessons', task.lesson) ? 'done' : 'new';
  const fields = readEntry(record, 'runs', workKey(id, task.id));
  if (!fields) return 'new';
  if (task.kind !== 'quiz' && task.kind !== 'exam') return runStatusOf(fields);
  return readQuestionWork(fields).isFinished ? 'done' : 'started';
}
