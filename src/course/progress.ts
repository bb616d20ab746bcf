/** How far a learner is, and what to do next. Everything is derived from the record. */
import { type LearnerRecord, readEntry, readSection } from './record/record.ts';
import { isObject, type Score } from './record/sections.ts';
import { bestExam } from './record/summary.ts';

export interface ModuleOutline {
  /** Also the name of its quiz. */
  readonly slug: string;
  readonly lessons: readonly { readonly id: string; readonly labs: readonly { readonly id: string }[] }[];
}

export interface Count {
  readonly done: number;
  readonly total: number;
}

export interface Mastery {
  readonly lessons: Count;
  readonly labs: Count;
  readonly quiz: Score | undefined;
  /** 100 only when nothing is left to do. */
  readonly percent: number;
}

/** A quiz counts in full from this score on. It is the pass mark of the exam. */
export const PASS_PERCENT = 70;

/** So many solved drills are recommended before the exam. */
const DRILLS_BEFORE_EXAM = 3;

const quizShare = (score: Score | undefined) =>
  score ? Math.min(1, (score.right * 100) / (score.total * PASS_PERCENT)) : 0;

export const isQuizPassed = (score: Score | undefined) => quizShare(score) === 1;

function countIn(record: LearnerRecord, section: 'lessons' | 'labs', ids: readonly string[]): Count {
  return { done: ids.filter((id) => readEntry(record, section, id)).length, total: ids.length };
}

/** Lessons, labs and the quiz count equally. */
export function masteryOf(record: LearnerRecord, module: ModuleOutline): Mastery {
  const lessons = countIn(
    record,
    'lessons',
    module.lessons.map(({ id }) => id),
  );
  const labs = countIn(
    record,
    'labs',
    module.lessons.flatMap(({ labs }) => labs.map(({ id }) => id)),
  );
  const quiz = readEntry(record, 'scores', module.slug);
  const shares = [lessons, labs].filter(({ total }) => total > 0).map(({ done, total }) => done / total);
  const sum = shares.reduce((all, share) => all + share, quizShare(quiz));
  return { lessons, labs, quiz, percent: Math.floor((sum * 100) / (shares.length + 1)) };
}

export function cardsDue(record: LearnerRecord, nowMs: number): number {
  return [...readSection(record, 'cards').values()].filter(({ due }) => due <= nowMs).length;
}

function solvedDrills(record: LearnerRecord): readonly string[] {
  return [...readSection(record, 'drills')].flatMap(([id, { isSolved }]) => (isSolved ? [id] : []));
}

/** The lesson opened last, or the next unread one after it; null when none was opened. */
export function placeToContinue(record: LearnerRecord, lessons: readonly string[]): string | null {
  const at = lessons.indexOf(readEntry(record, 'place', 'lesson') ?? '');
  if (at < 0) return null;
  return lessons.slice(at).find((lesson) => !readEntry(record, 'lessons', lesson)) ?? lessons[at] ?? null;
}

export type NextStep =
  | { readonly kind: 'lesson' | 'lab' | 'quiz'; readonly id: string }
  | { readonly kind: 'resume-exam' | 'cards' | 'drills' | 'exam' | 'done' };

/** Has a part of the exam been started and not submitted? */
function hasOpenExam(record: LearnerRecord): boolean {
  return [...readSection(record, 'exams').values()].some((attempt) => isObject(attempt) && attempt.clock);
}

/** Goes on from the lesson opened last, and comes back to earlier gaps at the end of the course. */
export function nextStep(record: LearnerRecord, modules: readonly ModuleOutline[], nowMs: number): NextStep {
  if (hasOpenExam(record)) return { kind: 'resume-exam' };
  const steps = modules.flatMap(({ slug, lessons }) => [
    ...lessons.flatMap(({ id, labs }) => [
      { kind: 'lesson', id, isDone: readEntry(record, 'lessons', id) } as const,
      ...labs.map((lab) => ({ kind: 'lab', id: lab.id, isDone: readEntry(record, 'labs', lab.id) }) as const),
    ]),
    { kind: 'quiz', id: slug, isDone: isQuizPassed(readEntry(record, 'scores', slug)) } as const,
  ]);
  const last = readEntry(record, 'place', 'lesson');
  const from = Math.max(
    0,
    steps.findIndex(({ id }) => id === last),
  );
  const open = [...steps.slice(from), ...steps].find(({ isDone }) => !isDone);
  if (open) return { kind: open.kind, id: open.id };
  if (cardsDue(record, nowMs) > 0) return { kind: 'cards' };
  if (bestExam(record)?.isPassed) return { kind: 'done' };
  return { kind: solvedDrills(record).length < DRILLS_BEFORE_EXAM ? 'drills' : 'exam' };
}
