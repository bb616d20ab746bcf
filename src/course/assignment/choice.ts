/**
 * Turns a trainer's choice into a task. Cases and questions are drawn once, here, so that all learners get the same
 * ones.
 */
import { caseNumberOf, parseCase } from '../drill/case-number.ts';
import { EXAM_MODULES, INCIDENT_MINUTES, WRITTEN_MINUTES } from '../exam/blueprint.ts';
import { drawExam } from '../exam/draw.ts';
import { drawQuiz, MIXED_QUIZ_SIZE, MODULE_QUIZ_SIZE, SHORT_COURSE_QUIZ_SIZE } from '../quiz/draw.ts';
import { drawPartQuiz } from '../quiz/draw-part.ts';
import type { BankQuestion } from '../quiz/local-bank.ts';
import type { FamilyCases, PictureEntry } from '../quiz/pictures/entry.ts';
import type { FamilyId } from '../quiz/pictures/family.ts';
import type { TaskContent, TrainerSyllabus } from './syllabus.ts';

const MINUTES_PER_QUESTION = 1;

export type TaskChoice =
  | { readonly kind: 'lesson'; readonly lesson: string }
  | { readonly kind: 'lab'; readonly lab: string }
  /**
   * A troubleshooting drill. `drill` selects the ticket's cause, as in `join-2`; by default the cause is drawn at
   * random.
   */
  | { readonly kind: 'drill'; readonly ticket: string; readonly drill?: string | undefined }
  /** A drill identified by its case number, as the trainer typed it. */
  | { readonly kind: 'case'; readonly number: string }
  /** A quiz on one module, or on all modules if `module` is absent. */
  | { readonly kind: 'quiz'; readonly module?: string | undefined }
  /** The quiz of one of the course's parts. */
  | { readonly kind: 'part'; readonly part: string }
  | { readonly kind: 'exam' };

interface Sources {
  readonly syllabus: TrainerSyllabus;
  readonly loadBank: (modules: readonly string[]) => Promise<readonly BankQuestion[]>;
  readonly loadPictures: () => Promise<readonly PictureEntry[]>;
  readonly casesOf: (family: FamilyId) => Promise<FamilyCases>;
  /** The seed for random draws: any non-negative integer. */
  readonly seed: number;
}

function drillTask({ tickets }: TrainerSyllabus, number: string): TaskContent | undefined {
  const found = parseCase(tickets, number);
  const revision = tickets.find((ticket) => ticket === found?.ticket)?.revision;
  return found && { kind: 'drill', case: found.number, revision, minutes: INCIDENT_MINUTES };
}

function drawDrill(ticketId: string, drill: string | undefined, { syllabus, seed }: Sources) {
  const drills = syllabus.tickets.find(({ id }) => id === ticketId)?.drills ?? [];
  const chosen = drill ?? drills[seed % drills.length];
  if (chosen === undefined || !drills.includes(chosen)) return undefined;
  // The part of the seed that chose the cause must not show in the case number.
  return drillTask(
    syllabus,
    String(caseNumberOf(syllabus.tickets, chosen, Math.floor(seed / drills.length))),
  );
}

async function drawQuizTask(
  module: string | undefined,
  { syllabus, loadBank, seed }: Sources,
): Promise<TaskContent | undefined> {
  const modules = syllabus.modules.map(({ id }) => id).filter((id) => module === undefined || id === module);
  if (modules.length === 0) return undefined;
  const size = module === undefined ? MIXED_QUIZ_SIZE : MODULE_QUIZ_SIZE;
  const questions = [...drawQuiz(await loadBank(modules), seed, size)];
  return { kind: 'quiz', questions, seed, minutes: questions.length * MINUTES_PER_QUESTION };
}

async function drawPartTask(
  id: string,
  { syllabus, loadBank, loadPictures, casesOf, seed }: Sources,
): Promise<TaskContent | undefined> {
  const part = syllabus.parts.find((one) => one.id === id);
  if (!part) return undefined;
  const [bank, entries] = await Promise.all([loadBank(part.modules), loadPictures()]);
  const questions = [
    ...(await drawPartQuiz({ bank, entries, casesOf }, part.lessons, seed, SHORT_COURSE_QUIZ_SIZE)),
  ];
  return { kind: 'quiz', part: id, questions, seed, minutes: questions.length * MINUTES_PER_QUESTION };
}

/** Builds the task for a choice. Returns undefined if the course has no such lesson, lab, case, part or module. */
export async function resolveChoice(choice: TaskChoice, sources: Sources): Promise<TaskContent | undefined> {
  const { syllabus, loadBank, seed } = sources;
  switch (choice.kind) {
    case 'lesson': {
      const lesson = syllabus.lessons.find(({ id }) => id === choice.lesson);
      return lesson && { kind: 'lesson', lesson: lesson.id, minutes: lesson.minutes };
    }
    case 'lab': {
      const lab = syllabus.labs.find(({ id }) => id === choice.lab);
      return (
        lab && {
          kind: 'lab',
          lab: lab.id,
          revision: lab.revision,
          minutes: lab.minutes,
          ...(lab.start && { start: lab.start }),
        }
      );
    }
    case 'drill':
      return drawDrill(choice.ticket, choice.drill, sources);
    case 'case':
      return drillTask(syllabus, choice.number);
    case 'quiz':
      return drawQuizTask(choice.module, sources);
    case 'part':
      return drawPartTask(choice.part, sources);
    case 'exam': {
      const questions = [...drawExam(await loadBank(EXAM_MODULES), seed)];
      return { kind: 'exam', questions, seed, minutes: WRITTEN_MINUTES };
    }
  }
}
