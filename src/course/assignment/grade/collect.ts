/** Loads the exercises and questions needed to grade an assignment. */
import type { Lang } from '#i18n/language.ts';
import { parseCase } from '../../drill/case-number.ts';
import { incidentOf } from '../../drill/incident.ts';
import type { TicketEntry } from '../../drill/tickets.ts';
import type { CompiledExercise } from '../../exercise/compile.ts';
import type { ExerciseCode } from '../../exercise/exercise.ts';
import type { Wording } from '../../exercise/sentence.ts';
import { bindStandalone, readStandaloneExercise } from '../../make-exercise/standalone-exercise.ts';
import type { Questions } from '../../quiz/round.ts';
import { type AssignedTask, type Assignment, assignedRevision, type TaskOf } from '../assignment.ts';
import type { GradingMaterial, PaperLab, TaskMaterial } from './material.ts';

/**
 * Access to the course content in one language. The loaders return undefined for content that is not available as
 * data.
 */
export interface CourseSource {
  readonly lang: Lang;
  readonly sentences: Wording['sentences'];
  readonly tickets: readonly TicketEntry[];
  readonly exercise: (
    id: string,
    revision: number,
  ) => Promise<{ readonly compiled: CompiledExercise; readonly code: ExerciseCode } | undefined>;
  readonly paperLab: (id: string, revision: number) => Promise<PaperLab | undefined>;
  readonly questions: (keys: readonly string[]) => Promise<Questions>;
}

type Found = TaskMaterial | undefined;

async function labMaterial(task: TaskOf<'lab'>, course: CourseSource): Promise<Found> {
  const { lab, start } = task;
  if (!start) {
    const paper = await course.paperLab(lab, assignedRevision(task));
    return paper && { kind: 'paper', revision: paper.revision, steps: paper.steps };
  }
  const { compiled } = (await course.exercise(lab, assignedRevision(task))) ?? {};
  return compiled?.kind === 'lab' ? { kind: 'lab', start, compiled, sentences: course.sentences } : undefined;
}

async function drillMaterial(task: TaskOf<'drill'>, course: CourseSource): Promise<Found> {
  const drillCase = parseCase(course.tickets, String(task.case));
  const ticket = drillCase && (await course.exercise(drillCase.ticket.id, assignedRevision(task)));
  if (!drillCase || !ticket?.compiled.variants?.[drillCase.cause]) return undefined;
  const { cause, seed } = drillCase;
  const { start } = incidentOf(ticket, cause, seed);
  return { kind: 'drill', start, compiled: ticket.compiled, cause, seed };
}

function customExerciseMaterial(task: TaskOf<'exercise'>, { lang, sentences }: CourseSource): Found {
  const read = readStandaloneExercise(task.file);
  if ('problem' in read) return undefined;
  const { file } = read;
  return { kind: 'exercise', start: bindStandalone(file, lang, sentences).start, file, lang, sentences };
}

async function questionMaterial(task: TaskOf<'quiz' | 'exam'>, course: CourseSource): Promise<Found> {
  const keys = [...new Set(task.questions)];
  const bank = await course.questions(keys);
  const questions = keys.flatMap((key) => bank.get(key) ?? []);
  const unknown = keys.length - questions.length;
  return questions.length > 0 ? { kind: task.kind, questions, unknown } : undefined;
}

function materialOf(task: AssignedTask, course: CourseSource): Found | Promise<Found> {
  switch (task.kind) {
    case 'lesson':
      return { kind: 'lesson' };
    case 'lab':
      return labMaterial(task, course);
    case 'drill':
      return drillMaterial(task, course);
    case 'exercise':
      return customExerciseMaterial(task, course);
    case 'quiz':
    case 'exam':
      return questionMaterial(task, course);
  }
}

export function collectMaterial({ tasks }: Assignment, course: CourseSource): Promise<GradingMaterial> {
  return Promise.all(
    tasks.map(async (task) => ({
      id: task.id,
      ...((await materialOf(task, course)) ?? ({ kind: 'unknown' } as const)),
    })),
  );
}
