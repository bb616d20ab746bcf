/** The short form of a task's result, for table cells and the details dialog. */
import type { AssignedTask } from '#course/assignment/assignment.ts';
import type { TaskResult, TaskStatus } from '#course/assignment/result.ts';
import { isAttempt, metCount } from '#course/assignment/table.ts';
import { Status, type Tone } from '../../ui/drawings/StatusIcon.tsx';
import { isQuestionTask, type ResultsTexts } from './texts.ts';

const TONES: Readonly<Record<TaskStatus, Tone>> = {
  passed: 'healthy',
  'not-passed': 'failed',
  'not-begun': 'unknown',
  reported: 'unknown',
  'cannot-tell': 'blocked',
};

export function StatusWord({ text, status }: { readonly text: ResultsTexts; readonly status: TaskStatus }) {
  return <Status tone={TONES[status]}>{text(`status.${status}`)}</Status>;
}

/** Returns how many of a task's goals or questions were met, as text; undefined without an attempt. */
export function metText(text: ResultsTexts, task: AssignedTask, result: TaskResult): string | undefined {
  if (!isAttempt(result) || result.items.length === 0) return undefined;
  const values = { met: metCount(result), total: result.items.length };
  return isQuestionTask(task) ? text('met.questions', values) : text.plural('met', values.total, values);
}
