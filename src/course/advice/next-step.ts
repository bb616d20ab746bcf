/** The one thing to do next. `docs/using/self-study.md` lists the rules in this order. */
import { gradeOf, readAttempts } from '../exam/attempt.ts';
import { scoreWritten } from '../exam/blueprint.ts';
import { cardsDue, isQuizPassed, placedLessons } from '../progress.ts';
import { type LearnerRecord, readEntry, readSection, writtenAt } from '../record/record.ts';
import { isObject } from '../record/sections.ts';
import { bestExam } from '../record/standing.ts';
import { skippableLessons, type TopicLevel, weakestTopics } from './levels.ts';
import type { CourseOutline } from './outline.ts';
import { PLACEMENT_QUIZ } from './placement.ts';
import { isMistake, isOnlyPlaced, type Learner, studyStep, testOf } from './remedy.ts';
import type { NextStep } from './step.ts';

/** So many solved drills are recommended before the exam. */
const DRILLS_BEFORE_EXAM = 3;

const solvedDrills = (record: LearnerRecord) =>
  [...readSection(record, 'drills').values()].filter(({ isSolved }) => isSolved).length;

const passedWritten = (record: LearnerRecord) =>
  readAttempts(record).filter(
    ({ questions, written }) => written && scoreWritten(questions, written.missed).isPassed,
  );

/** A part is running, or the written part is passed and the practical part is not decided yet. */
function hasOpenExam(record: LearnerRecord): boolean {
  if ([...readSection(record, 'exams').values()].some((attempt) => isObject(attempt) && attempt.clock))
    return true;
  const last = passedWritten(record).at(-1);
  return last !== undefined && !gradeOf(last) && !bestExam(record)?.isPassed;
}

/** The placement test or the first hour, unless the learner has since turned to something else. */
function unfinishedStart({ record, course }: Learner, levels: readonly TopicLevel[]): NextStep | undefined {
  const times = levels.flatMap(({ evidence }) => evidence.map(({ atMs }) => atMs));
  const lastMs = Math.max(
    writtenAt(record, 'place', 'lesson'),
    ...readSection(record, 'visits').values(),
    ...times,
  );
  const isLatest = (section: 'quizzes' | 'runs', id: string) =>
    readEntry(record, section, id) !== undefined && writtenAt(record, section, id) > lastMs;
  if (isLatest('quizzes', PLACEMENT_QUIZ)) return { kind: 'placement', reason: 'unfinished' };
  return isLatest('runs', `lab:${course.firstHour}`)
    ? { kind: 'first-hour', reason: 'unfinished' }
    : undefined;
}

/** Nothing is read or shown yet. A placement test that found nothing to skip does not change that. */
function isNewcomer({ record, course }: Learner, levels: readonly TopicLevel[]): boolean {
  const hasBegun = readSection(record, 'lessons').size > 0 || readEntry(record, 'labs', course.firstHour);
  if (hasBegun || placedLessons(record).length > 0) return false;
  const isPlacedLow = levels.every(isOnlyPlaced) && levels.every(({ level }) => level !== 'good');
  return isPlacedLow && readEntry(record, 'place', 'lesson') === undefined;
}

/** Goes on from the lesson opened last, and comes back to earlier gaps at the end of the course. */
function courseStep(
  { record, course, tooBasic }: Learner,
  skippable: readonly string[],
): NextStep | undefined {
  const skipped = [...skippable, ...tooBasic];
  const steps = course.modules.flatMap(({ slug, lessons }) => [
    ...lessons.flatMap(({ id, labs }) => {
      const isSkipped = skipped.includes(id);
      return [
        { kind: 'lesson', id, isSkipped, isDone: readEntry(record, 'lessons', id) } as const,
        ...labs.map(
          (lab) =>
            ({ kind: 'lab', id: lab.id, isSkipped, isDone: readEntry(record, 'labs', lab.id) }) as const,
        ),
      ];
    }),
    {
      kind: 'quiz',
      id: slug,
      isSkipped: lessons.every(({ id }) => skipped.includes(id)),
      isDone: isQuizPassed(readEntry(record, 'scores', slug)),
    } as const,
  ]);
  const last = readEntry(record, 'place', 'lesson');
  const from = Math.max(
    0,
    steps.findIndex(({ id }) => id === last),
  );
  const undone = [...steps.slice(from), ...steps].filter(({ isDone }) => !isDone);
  const open = undone.find(({ isSkipped }) => !isSkipped);
  return open && { kind: open.kind, id: open.id, reason: open === undone[0] ? 'course' : 'afterSkipped' };
}

function hasReadSincePlacement(record: LearnerRecord): boolean {
  const placedAt = writtenAt(record, 'placement', 'result');
  return [...readSection(record, 'lessons').keys()].some((id) => writtenAt(record, 'lessons', id) > placedAt);
}

/** Reading on in course order closes such gaps, without a jump to another topic after each lesson. */
const hasOnlyPlacementGaps = ({ evidence }: TopicLevel) =>
  evidence.filter(isMistake).every(({ source }) => source === 'placement');

/** A reader is held up by a fair topic only until its mistakes are made up for. */
function weakTopicStep(
  learner: Learner,
  levels: readonly TopicLevel[],
  isReader: boolean,
): NextStep | undefined {
  const isOnTheWay = isReader && hasReadSincePlacement(learner.record);
  const weakest = weakestTopics(levels).filter((one) => !(isOnTheWay && hasOnlyPlacementGaps(one)));
  // Three questions are too few to rank topics of one level, and later topics build on earlier ones.
  const ordered = weakest.every(isOnlyPlaced)
    ? (['weak', 'fair'] as const).flatMap((level) =>
        levels.filter((one) => one.level === level && weakest.includes(one)),
      )
    : weakest;
  for (const assessed of ordered) {
    const study = studyStep(learner, assessed);
    if (study) return study;
    const test = (assessed.level === 'weak' || !isReader) && testOf(learner, assessed, !isReader);
    if (test) return { ...test, reason: 'prove', topic: assessed.topic.id };
  }
  return undefined;
}

function unassessedStep(learner: Learner, levels: readonly TopicLevel[]): NextStep | undefined {
  const steps = levels.flatMap((assessed): NextStep[] => {
    const test = assessed.level === 'unassessed' && testOf(learner, assessed, true);
    return test ? [{ ...test, reason: 'unassessed', topic: assessed.topic.id }] : [];
  });
  return steps.find(({ kind }) => kind === 'drill') ?? steps[0];
}

function finalStep(record: LearnerRecord, nowMs: number): NextStep {
  if (cardsDue(record, nowMs) > 0) return { kind: 'cards', reason: 'cards' };
  if (bestExam(record)?.isPassed) return { kind: 'done', reason: 'done' };
  const kind = solvedDrills(record) < DRILLS_BEFORE_EXAM ? 'drills' : 'exam';
  return { kind, reason: kind };
}

export function nextStep(
  record: LearnerRecord,
  course: CourseOutline,
  levels: readonly TopicLevel[],
  nowMs: number,
): NextStep {
  if (hasOpenExam(record)) return { kind: 'resume-exam', reason: 'unfinished' };
  const hasPassed = bestExam(record)?.isPassed === true || passedWritten(record).length > 0;
  const isExperienced = hasPassed || solvedDrills(record) > 0;
  const introduction = course.modules[0]?.lessons.map(({ id }) => id) ?? [];
  const learner = { record, course, tooBasic: isExperienced ? introduction : [] };
  const unfinished = unfinishedStart(learner, levels);
  if (unfinished) return unfinished;
  if (!isExperienced && isNewcomer(learner, levels)) return { kind: 'first-hour', reason: 'new' };
  const skipped = skippableLessons(record, levels);
  const skipsAll =
    skipped.length > 0 && course.topics.every(({ lessons }) => lessons.some((id) => skipped.includes(id)));
  // Reading the lesson behind a drill does not make someone a reader of the whole course.
  const prefersDrills =
    isExperienced && readSection(record, 'drills').size >= readSection(record, 'lessons').size;
  const isReader = !hasPassed && !skipsAll && !prefersDrills;
  return (
    weakTopicStep(learner, levels, isReader) ??
    (isReader ? courseStep(learner, skipped) : unassessedStep(learner, levels)) ??
    finalStep(record, nowMs)
  );
}
