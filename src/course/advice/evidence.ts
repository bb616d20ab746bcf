/** Collects evidence of a learner's skills from all sections of the record. Reading a lesson does not count. */
import { readAttempts } from '../exam/attempt.ts';
import type { TASKS } from '../exam/tasks.ts';
import { drillResult } from '../progress/drills.ts';
import { helpVerdict } from '../progress/help.ts';
import { readEntry, readSection, type SavedProgress, writtenAt } from '../progress/saved-progress.ts';
import type { DrillResult } from '../progress/sections.ts';
import { idOfKey, isPictureKey } from '../quiz/key.ts';
import { parseRound } from '../quiz/saved-round.ts';
import type { CourseOutline } from './outline.ts';
import { isGuessed, PLACEMENT_QUIZ } from './placement.ts';

/**
 * The activities that evidence comes from. `check` is a question within a lesson, `score` a module quiz of which only
 * the total is known, and `task` and `incident` are the exam's practical part.
 */
type Source = 'placement' | 'check' | 'quiz' | 'score' | 'lab' | 'drill' | 'exam' | 'task' | 'incident';

/**
 * A shortcoming of a result: the learner used help, viewed a solution (`copied`), named the wrong cause or caused
 * harm.
 */
type Flaw = 'helped' | 'copied' | 'wrongCause' | 'harm';

export interface Evidence {
  readonly source: Source;
  /** Id of the question, lab, drill or task; for a score, the module's slug. */
  readonly id: string;
  readonly lesson: string;
  readonly atMs: number;
  /** How much the result counts. One question has weight 1. */
  readonly weight: number;
  /** From 0 to 1. */
  readonly score: number;
  /** Whether the item was answered correctly, finished or solved, regardless of flaws. */
  readonly isDone: boolean;
  readonly flaws: readonly Flaw[];
}

const LAB_WEIGHT = 2;
const DRILL_WEIGHT = 3;

const TASK_LESSONS: Readonly<Record<(typeof TASKS)[number], string>> = {
  cluster: 'L8.1',
  qdevice: 'L8.1',
  pools: 'L8.2',
  storage: 'L8.2',
  vm: 'L8.2',
  replication: 'L7.2',
  ha: 'L7.5',
  failover: 'L8.3',
  'master-failover': 'L7.4',
  rescue: 'L8.2',
};

/** Evidence that has not been assigned to a lesson yet. */
type Finding = Omit<Evidence, 'lesson'>;

function outcome(source: Source, id: string, isDone: boolean, atMs: number): Finding {
  return { source, id, atMs, weight: 1, score: Number(isDone), isDone, flaws: [] };
}

const answer = (source: Source, key: string, isRight: boolean, atMs: number) =>
  outcome(source, idOfKey(key), isRight, atMs);

/** Keeps only the latest finding for each id. In a tie, the one listed later wins. */
function latest(findings: readonly Finding[]): readonly Finding[] {
  return [...new Map(findings.toSorted((a, b) => a.atMs - b.atMs).map((one) => [one.id, one])).values()];
}

function withLessons(findings: readonly Finding[], lessons: Readonly<Record<string, string>>): Evidence[] {
  return findings.flatMap((finding) => {
    const lesson = Object.hasOwn(lessons, finding.id) ? lessons[finding.id] : undefined;
    return lesson ? [{ ...finding, lesson }] : [];
  });
}

/**
 * Collects the answers to questions within lessons. These can be retried until they are right, so a corrected answer
 * counts half.
 */
function lessonAnswers(record: SavedProgress): readonly Finding[] {
  return [...readSection(record, 'answers')].map(([id, { isRight, wasMissed }]) => {
    const found = answer('check', id, isRight, writtenAt(record, 'answers', id));
    return isRight && wasMissed ? { ...found, score: 0.5, isDone: false } : found;
  });
}

/**
 * Collects quiz answers from the answer log and from each quiz's current round. Records written by earlier releases
 * have only the rounds.
 */
function quizAnswers(record: SavedProgress): readonly Finding[] {
  const logged = readSection(record, 'quizAnswers');
  const inRounds = [...readSection(record, 'quizzes')].flatMap(([quiz, stored]) => {
    const saved = parseRound(stored);
    if (saved.kind !== 'found' || quiz === PLACEMENT_QUIZ) return [];
    const { given, missed } = saved.round;
    return [...new Set([...Object.keys(given), ...missed])]
      .filter((key) => !logged.has(idOfKey(key)))
      .map((key) => answer('quiz', key, !missed.includes(key), writtenAt(record, 'quizzes', quiz)));
  });
  return [...inRounds, ...[...logged].map(([id, one]) => answer('quiz', id, one.isRight, one.answeredAt))];
}

/** The part of a module's score that no known answer accounts for, spread over the module's lessons. */
function quizScores(record: SavedProgress, course: CourseOutline, answers: readonly Evidence[]): Evidence[] {
  // A module's quiz asks no picture questions.
  const textAnswers = answers.filter(({ id }) => !isPictureKey(id));
  return course.modules.flatMap(({ slug, lessons }) => {
    const best = readEntry(record, 'scores', slug);
    const known = textAnswers.filter(({ lesson }) => lessons.some(({ id }) => id === lesson));
    const rest = (best?.total ?? 0) - known.length;
    if (!best || rest <= 0) return [];
    const right = best.right - known.filter(({ isDone }) => isDone).length;
    const score = Math.min(1, Math.max(0, right / rest));
    const found = outcome('score', slug, score === 1, writtenAt(record, 'scores', slug));
    return lessons.map(({ id }) => ({ ...found, lesson: id, weight: rest / lessons.length, score }));
  });
}

function placementAnswers(record: SavedProgress): readonly Finding[] {
  const result = readEntry(record, 'placement', 'result');
  if (!result || isGuessed(result)) return [];
  const { right, wrong, unknown, finishedAt } = result;
  return [...right, ...wrong, ...unknown].map((key) =>
    answer('placement', key, right.includes(key), finishedAt),
  );
}

/** Collects the results of finished labs. A lab in which a solution was shown has weight 0. */
function labResults(record: SavedProgress): readonly Finding[] {
  return [...readSection(record, 'labs')].map(([id, result]) => {
    const found = { ...outcome('lab', id, true, result.finishedAt), weight: LAB_WEIGHT };
    if (result.solutions > 0) return { ...found, weight: 0, flaws: ['copied'] };
    return helpVerdict(result) === 'helped' ? { ...found, score: 0.75, flaws: ['helped'] } : found;
  });
}

function incident(source: Source, id: string, result: DrillResult, atMs: number): Finding {
  const { isSolved, isHarmless, isUnaided, isCauseRight } = result;
  const flaws: Flaw[] = [];
  if (isSolved && isUnaided === false) flaws.push('helped');
  if (isCauseRight === false) flaws.push('wrongCause');
  if (!isHarmless) flaws.push('harm');
  const score = isSolved && isHarmless ? 1 - 0.3 * flaws.length : 0;
  return { source, id, atMs, weight: DRILL_WEIGHT, score, isDone: isSolved, flaws };
}

function drillResults(record: SavedProgress): readonly Finding[] {
  return [...readSection(record, 'drills').keys()].flatMap((id) => {
    const result = drillResult(record, id);
    return result ? [incident('drill', id, result, writtenAt(record, 'drills', id))] : [];
  });
}

/**
 * Collects the written answers, practical tasks and incidents of all exam attempts. Unanswered questions are ignored,
 * because time may have run out.
 */
function examResults(record: SavedProgress) {
  const attempts = readAttempts(record);
  const answers = attempts.flatMap(({ questions, answers, written }) =>
    written
      ? questions
          .filter((key) => key in answers || !written.missed.includes(key))
          .map((key) => answer('exam', key, !written.missed.includes(key), written.finishedAt))
      : [],
  );
  const tasks = attempts.flatMap(({ practical }) => {
    const result = practical?.result ?? practical?.earlier;
    return result
      ? Object.keys(TASK_LESSONS).map((task) =>
          outcome('task', task, result.met.includes(task), result.finishedAt),
        )
      : [];
  });
  const incidents = attempts
    .flatMap(({ practical }) => practical?.incidents ?? [])
    .flatMap(({ drill, result }) => (result ? [incident('incident', drill, result, result.finishedAt)] : []));
  return { answers, tasks, incidents };
}

export function evidenceOf(record: SavedProgress, course: CourseOutline): readonly Evidence[] {
  const { lessonOf } = course;
  const exams = examResults(record);
  const quizzes = latest(quizAnswers(record));
  const answers = [...lessonAnswers(record), ...placementAnswers(record), ...quizzes, ...exams.answers];
  return [
    ...withLessons(latest(answers), lessonOf.question),
    ...quizScores(record, course, withLessons(quizzes, lessonOf.question)),
    ...withLessons(labResults(record), lessonOf.lab),
    ...withLessons([...drillResults(record), ...latest(exams.incidents)], lessonOf.drill),
    ...withLessons(latest(exams.tasks), TASK_LESSONS),
  ];
}
