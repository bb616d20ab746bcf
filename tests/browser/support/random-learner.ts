/** Random work in the real course, as changes to the learner record that the pages would make. */
import * as fc from 'fast-check';
import { startAttempt, withAttempt } from '#course/exam/attempt.ts';
import { INCIDENTS_TO_PASS } from '#course/exam/blueprint.ts';
import { drawExam } from '#course/exam/draw.ts';
import { TASKS } from '#course/exam/tasks.ts';
import { withLessonRead } from '#course/progress/added-lessons.ts';
import { drillHelp, withDrillHelp, withDrillResult } from '#course/progress/drills.ts';
import { readEntry, type SavedProgress, withEntry } from '#course/progress/saved-progress.ts';
import { SHORT_COURSE_QUIZ } from '#course/progress/short-course.ts';
import { COURSE, LESSONS, PARTS, requiredWithLesson, SHORT_COURSE_LESSONS } from '#site/course/course-map.ts';
import { GUIDE_LABS, LESSON_LABS } from '#site/labs/catalog.ts';
import { bank, course, idsIn, MODULES, placementResultFor } from '../../unit/course/advice/learners.ts';

type Change = (record: SavedProgress, nowMs: number) => SavedProgress;

export interface Work {
  readonly change: Change;
  /** Names the work in the report of a failure. */
  toString(): string;
}

const work = (name: string, change: Change): Work => ({ change, toString: () => name });

const read = (name: string, ids: readonly string[]) =>
  work(`read ${name}`, (record, nowMs) =>
    ids.reduce((next, id) => {
      const opened = withEntry(withEntry(next, 'visits', id, nowMs, nowMs), 'place', 'lesson', id, nowMs);
      return withLessonRead(opened, id, requiredWithLesson(id), nowMs);
    }, record),
  );

const lab = (id: string, hints: number) =>
  work(`lab ${id}`, (record, nowMs) => {
    if (readEntry(record, 'labs', id)) return record;
    const finished = withEntry(record, 'labs', id, { finishedAt: nowMs, hints, solutions: 0 }, nowMs);
    const lesson = LESSON_LABS.find((one) => one.id === id)?.lesson.id;
    return lesson ? withLessonRead(finished, lesson, requiredWithLesson(lesson), nowMs) : finished;
  });

const quiz = (slug: string, right: number) =>
  work(`quiz ${slug} ${right}/8`, (record, nowMs) => {
    const lessons = COURSE.find((module) => module.slug === slug)?.lessons ?? SHORT_COURSE_LESSONS;
    return idsIn(...lessons.map(({ id }) => id))
      .slice(0, 8)
      .reduce(
        (next, id, at) =>
          withEntry(next, 'quizAnswers', id, { isRight: at < right, answeredAt: nowMs }, nowMs),
        withEntry(record, 'scores', slug, { right, total: 8 }, nowMs),
      );
  });

const drill = (id: string, [isSolved, isHarmless, isCauseRight, hasHint]: readonly boolean[]) =>
  work(`drill ${id} ${[isSolved, isHarmless, isCauseRight, hasHint]}`, (record, nowMs) => {
    const next = hasHint ? withDrillHelp(record, id, 'hints', nowMs - 1) : record;
    return withDrillResult(next, id, { isSolved, isHarmless, isCauseRight }, drillHelp(next, id), nowMs);
  });

const placement = (known: readonly string[]) =>
  work(`placement ${known}`, (record, nowMs) =>
    withEntry(record, 'placement', 'result', placementResultFor(...known), nowMs),
  );

const QUESTIONS = drawExam(bank, 1);

/** An attempt with `wrong` written answers. Without `tasks`, the learner stops after the written part. */
const exam = (wrong: number, tasks: number | undefined, isFixed: boolean) =>
  work(`exam ${[wrong, tasks, isFixed]}`, (record, finishedAt) => {
    const fix = { isSolved: isFixed, isHarmless: true, isCauseRight: true, answer: '', finishedAt };
    const practical = {
      seed: 1,
      reports: { downtimeS: '', lostS: '' },
      result: { finishedAt, met: TASKS.slice(0, tasks), isRight: { downtimeS: true, lostS: true } },
      incidents: course.drills
        .slice(0, INCIDENTS_TO_PASS)
        .map((drill) => ({ drill, variant: 1, result: fix })),
    };
    const attempt = {
      ...startAttempt(QUESTIONS, 1, finishedAt),
      clock: undefined,
      written: { finishedAt, missed: QUESTIONS.slice(0, wrong) },
      practical: tasks === undefined ? undefined : practical,
    };
    return withAttempt(record, attempt, finishedAt);
  });

const oneOf = <Item>(items: readonly Item[]) => fc.constantFrom(...items);
const idsOf = (items: readonly { readonly id: string }[]) => items.map(({ id }) => id);
const labs = fc.tuple(oneOf(['first-hour', ...idsOf(LESSON_LABS), ...GUIDE_LABS]), fc.nat(1));
const rights = oneOf([0, 3, 5, 6, 8]);

/** A learner's work in random order. The pools are small enough that quizzes, drills and exams get repeated. */
export const randomWork: fc.Arbitrary<Work[]> = fc
  .tuple(
    fc.array(
      fc.oneof(
        oneOf(idsOf(LESSONS)).map((id) => read(id, [id])),
        oneOf([work('tour', (record, nowMs) => withEntry(record, 'tour', 'read', true, nowMs))]),
        labs.map((values) => lab(...values)),
        fc
          .tuple(oneOf([...COURSE.map(({ slug }) => slug), ...PARTS.map((part) => part.quiz)]), rights)
          .map((values) => quiz(...values)),
        rights.map((right) => quiz(SHORT_COURSE_QUIZ, right)),
        fc
          .tuple(oneOf(course.drills.slice(0, 4)), fc.array(fc.boolean(), { minLength: 4, maxLength: 4 }))
          .map((values) => drill(...values)),
        fc.subarray(idsOf(MODULES)).map(placement),
        fc.tuple(oneOf([0, 2, 30]), oneOf([undefined, 3, 10]), fc.boolean()).map((values) => exam(...values)),
      ),
      { minLength: 10, maxLength: 20 },
    ),
    fc.nat(10),
  )
  // Every run raises a count on each page. Single lessons would hardly ever add up to the short course.
  .map(([all, at]) =>
    all.toSpliced(
      at,
      0,
      read('the short course', idsOf(SHORT_COURSE_LESSONS)),
      lab(LESSON_LABS[0].id, 0),
      drill(course.drills[0], [true, true, true, false]),
    ),
  );
