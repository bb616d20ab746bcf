/** The catalogue of assignable course content, in one language. The build passes it to the pages. */
import { parseCase } from '../drill/case-number.ts';
import type { TicketEntry } from '../drill/tickets.ts';
import { moduleOfKey } from '../quiz/key.ts';
import type { Start } from '../start/start.ts';
import type { AssignedTask } from './assignment.ts';

interface Titled {
  readonly id: string;
  readonly title: string;
}

/** The learner's version of the catalogue, which omits the causes of drills. */
export interface Syllabus {
  /** The course's parts, each with the ids of its modules and lessons. */
  readonly parts: readonly (Titled & {
    readonly modules: readonly string[];
    readonly lessons: readonly string[];
  })[];
  /** The modules that have quiz questions. */
  readonly modules: readonly Titled[];
  /** `required`: the added lessons that reading this one makes required. */
  readonly lessons: readonly (Titled & { readonly href: string; readonly required?: readonly string[] })[];
  /** By the id of each merged lesson, its successor's id. */
  readonly successors?: Readonly<Record<string, string>>;
  readonly labs: readonly Titled[];
  readonly tickets: readonly (Titled & TicketEntry)[];
}

export interface TrainerSyllabus extends Syllabus {
  readonly lessons: readonly (Titled & { readonly href: string; readonly minutes: number })[];
  /** `place`: the lab's number, or the page that it belongs to. */
  readonly labs: readonly (Titled & {
    readonly revision: number;
    readonly place: string;
    readonly minutes: number;
    readonly start?: Start | undefined;
  })[];
  /** `causes`: a label for each of the `drills`. */
  readonly tickets: readonly (Titled &
    TicketEntry & { readonly revision: number; readonly causes: readonly string[] })[];
}

type Without<Task, Key extends PropertyKey> = Task extends unknown ? Omit<Task, Key> : never;

/** A task that has not been added to an assignment and has no id yet. */
export type NewTask = Without<AssignedTask, 'id'>;
export type TaskContent = Without<AssignedTask, 'id' | 'title'>;

export type TitleTexts = (
  key: 'title.drill' | 'title.quiz' | 'title.part' | 'title.mixed' | 'title.exam',
  values?: Readonly<Record<string, string | number>>,
) => string;

/** Makes a task that names a merged lesson name its successor. The assignment keeps the old id, which is part of its own. */
export function withCurrentLesson(task: AssignedTask, successors: Syllabus['successors'] = {}): AssignedTask {
  if (task.kind !== 'lesson') return task;
  const successor = Object.hasOwn(successors, task.lesson) ? successors[task.lesson] : undefined;
  return successor === undefined ? task : { ...task, lesson: successor };
}

/** The task's title in the course. Undefined for a custom exercise or a task unknown to this version. */
export function taskTitleInCourse(
  task: TaskContent,
  syllabus: Syllabus,
  text: TitleTexts,
): string | undefined {
  switch (task.kind) {
    case 'lesson':
      return syllabus.lessons.find(({ id }) => id === task.lesson)?.title;
    case 'lab':
      return syllabus.labs.find(({ id }) => id === task.lab)?.title;
    case 'drill': {
      const ticket = syllabus.tickets.find((one) => parseCase([one], String(task.case)));
      return ticket && text('title.drill', { ticket: ticket.title, number: task.case });
    }
    case 'quiz':
    case 'exam': {
      const asked = new Set(task.questions.map(moduleOfKey));
      const known = syllabus.modules.find(({ id }) => asked.has(id));
      if (!known) return undefined;
      if (task.kind === 'exam') return text('title.exam');
      const part = syllabus.parts.find(({ id }) => id === task.part);
      if (part) return text('title.part', { part: part.title });
      return asked.size > 1 ? text('title.mixed') : text('title.quiz', { module: known.title });
    }
    case 'exercise':
      return undefined;
  }
}
