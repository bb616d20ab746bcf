/** The tasks of an assignment as the learner sees them. */
import type { AssignedTask, Assignment } from '#course/assignment/assignment.ts';
import type { TaskStatus } from '#course/assignment/result.ts';
import { type Syllabus, taskTitleInCourse, withCurrentLesson } from '#course/assignment/syllabus.ts';
import { progressOf, type TaskProgress } from '#course/assignment/task-progress.ts';
import type { SavedProgress } from '#course/progress/saved-progress.ts';
import type { Lang } from '#i18n/language.ts';
import { savedAssignmentFragment, taskPath } from '../links.ts';
import { assignmentTexts } from '../texts.ts';

export interface TaskRow {
  readonly task: AssignedTask;
  readonly title: string;
  /** The learner's progress, or `unknown` if this version of the course does not have the task. */
  readonly status: TaskProgress | 'unknown';
  readonly href: string | undefined;
  /** For a lesson, the added lessons that reading it makes required. */
  readonly required?: readonly string[] | undefined;
}

/** What the trainer's results page will say about a finished task. `reason` is empty for a pass. */
export interface OwnVerdict {
  readonly status: TaskStatus;
  readonly label: string;
  readonly reason: string;
}

export interface OwnVerdicts {
  readonly byTask: ReadonlyMap<string, OwnVerdict>;
  readonly isGrading: boolean;
}

/** A saved assignment with the data needed to display it. */
export interface AssignmentContext {
  readonly lang: Lang;
  readonly syllabus: Syllabus;
  readonly record: SavedProgress;
  readonly id: string;
  readonly assignment: Assignment;
}

function hrefOf(task: AssignedTask, { lang, syllabus, id }: AssignmentContext): string | undefined {
  if (task.kind === 'lesson') return syllabus.lessons.find((lesson) => lesson.id === task.lesson)?.href;
  return 'questions' in task ? savedAssignmentFragment(id, task.id) : taskPath(lang, id, task.id);
}

export function taskRows(context: AssignmentContext): readonly TaskRow[] {
  const { lang, syllabus, record, id, assignment } = context;
  return assignment.tasks.map((assigned) => {
    const task = withCurrentLesson(assigned, syllabus.successors);
    const title =
      task.kind === 'exercise' ? task.title : taskTitleInCourse(task, syllabus, assignmentTexts(lang));
    return title === undefined
      ? { task, title: task.title, status: 'unknown', href: undefined }
      : {
          task,
          title,
          status: progressOf(record, id, task),
          href: hrefOf(task, context),
          required: syllabus.lessons.find((one) => task.kind === 'lesson' && one.id === task.lesson)
            ?.required,
        };
  });
}

/** An exam that was submitted without any answer is `not-begun`. */
export const hasFailed = (verdict: OwnVerdict | undefined) =>
  verdict?.status === 'not-passed' || verdict?.status === 'not-begun';

export const isTaskPending = ({ status }: TaskRow) => status === 'new' || status === 'started';

export function doneText(lang: Lang, rows: readonly TaskRow[]): string {
  const done = rows.filter(({ status }) => status === 'done').length;
  return assignmentTexts(lang)('doneOf', { done, count: rows.length });
}
