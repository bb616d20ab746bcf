import { describe, expect, it } from 'vitest';
import { withLessonRead } from '#course/progress/added-lessons.ts';
import { formatProgress, parseProgress } from '#course/progress/format.ts';
import { withImported } from '#course/progress/import.ts';
import { mergedLessonsRead, withSuccessors } from '#course/progress/merged-lessons.ts';
import { migrate } from '#course/progress/migrate.ts';
import { nextStep } from '#course/progress/next-step.ts';
import { clearProgress, EMPTY_PROGRESS, readEntry, withEntry } from '#course/progress/saved-progress.ts';
import { shortCourseProgress } from '#course/progress/short-course.ts';
import { hasReadAll } from '#course/progress/standing.ts';
import { summarize, withSummary } from '#course/progress/summary.ts';
import { COURSE, LESSONS, requiredWithLesson, SHORT_COURSE_LESSONS } from '#site/course/course-map.ts';
import { recordSuccessors } from '#site/course/merged-lessons.ts';
import { ALL_SAMPLES, FOURTH_RELEASE, SEVENTH_RELEASE } from '../../../released/samples.ts';
import { course, HOUR, placementEntries, read, recordOf } from '../advice/learners.ts';

const [ORIGIN, PART] = ['L7.1', 'L7.6'];
const withoutPart = (lessons) => lessons.map(({ id }) => id).filter((id) => id !== PART);
const MODULES = COURSE.map(({ lessons }) => lessons);

const carried = (record) => withSuccessors(record, recordSuccessors());
/** Reads lessons as this version's pages do, which carry the record over after every change. */
const reading = (record, ...ids) =>
  ids.reduce(
    (next, id) => carried(withLessonRead(next, id, requiredWithLesson(id), 100 * HOUR)),
    carried(record),
  );
const unmarked = (record, id) => withEntry(record, 'lessons', id, undefined, 200 * HOUR);
const hasPart = (record) => readEntry(carried(record), 'lessons', PART) === true;

describe.each([
  ['in the browser', (record) => record],
  ['restored from an LMS', (record) => withSummary(EMPTY_PROGRESS, summarize(record))],
  [
    'imported from a file',
    (record) => withImported(EMPTY_PROGRESS, parseProgress(formatProgress(record)).record),
  ],
])('a record %s', (_, restore) => {
  it('that finished the short course before the split has still finished it', () => {
    const before = withEntry(
      recordOf(read(...withoutPart(SHORT_COURSE_LESSONS))),
      'required',
      'L7.5',
      true,
      HOUR,
    );
    const lessons = SHORT_COURSE_LESSONS.map(({ id }) => ({ id, minutes: 5 }));
    for (const record of [restore(before), restore(carried(before))])
      expect(shortCourseProgress(carried(record), { lessons, quizMinutes: 0 })).toMatchObject({
        lessons: { done: lessons.length },
        minutesLeft: 0,
      });
  });

  it('that read everything is complete even before a page has carried it over', () => {
    expect(hasReadAll(restore(recordOf(read(...withoutPart(LESSONS)))), MODULES)).toBe(true);
  });

  it('that read the whole lesson keeps both halves while the learner reads on', () => {
    expect(hasPart(restore(reading(restore(recordOf(read(ORIGIN))), 'L7.2', ORIGIN)))).toBe(true);
  });

  it('that reads the first half now does not get the second', () => {
    for (const start of [EMPTY_PROGRESS, recordOf(read('L7.2'))]) {
      const record = carried(restore(reading(restore(start), ...withoutPart(LESSONS))));
      expect(hasPart(record)).toBe(false);
      expect(hasReadAll(record, MODULES)).toBe(false);
      expect(nextStep(record, course.path).id).toBe(PART);
      expect(hasReadAll(reading(record, PART), MODULES)).toBe(true);
    }
  });
});

it('does not count the first half for a learner who reads only the second', () => {
  expect(readEntry(reading(EMPTY_PROGRESS, PART), 'lessons', ORIGIN)).toBeUndefined();
});

it('lets the learner mark the second half as unread', () => {
  expect(hasPart(unmarked(carried(recordOf(read(ORIGIN))), PART))).toBe(false);
});

it.each([
  ['removed before the split', unmarked(recordOf(read(ORIGIN)), ORIGIN)],
  ['removed since', unmarked(reading(EMPTY_PROGRESS, ORIGIN), ORIGIN)],
  ['deleted with everything else', clearProgress(carried(recordOf(read(ORIGIN))), 50 * HOUR)],
])('counts only the first half when a mark that was %s is set again', (_, record) => {
  expect(hasPart(reading(record, ORIGIN))).toBe(false);
});

it('gives both halves to exactly those samples up to 0.6.0 that had read the lesson', () => {
  const records = ALL_SAMPLES.filter((sample) => !SEVENTH_RELEASE.includes(sample)).flatMap(
    ({ local = {}, file, suspendData }) => {
      const text = local['quorate.record /'] ?? (file?.of === 'record' ? file.text : undefined);
      if (text) return [parseProgress(text).record];
      if (suspendData) return [withSummary(EMPTY_PROGRESS, suspendData)];
      return local['quorate.progress'] ? [migrate(local).record] : [];
    },
  );
  const hadRead = records.map((record) => readEntry(record, 'lessons', ORIGIN) === true);
  expect(new Set(hadRead)).toEqual(new Set([true, false]));
  expect(records.map(hasPart)).toEqual(hadRead);
});

it('still counts 38 lessons for a learner who had read the course of 38', () => {
  const { suspendData } = FOURTH_RELEASE.find((sample) => sample.suspendData);
  const record = carried(withSummary(EMPTY_PROGRESS, suspendData));
  const lessons = LESSONS.map((lesson) => ({ ...lesson, replaces: lesson.replaces?.map(({ id }) => id) }));
  const done = lessons.filter(({ id }) => readEntry(record, 'lessons', id)).length;
  expect(hasPart(record)).toBe(true);
  expect(done + mergedLessonsRead(record, lessons)).toBe(38);
});

it('skips both halves only with a placement result from before the split', () => {
  const ids = SHORT_COURSE_LESSONS.map(({ id }) => id);
  const stepWith = (added) => {
    const result = { finishedAt: 1, right: [], wrong: [], unknown: [], added };
    const entries = placementEntries({ ...result, skipped: ids.slice(0, ids.indexOf(PART)) });
    return nextStep(recordOf(entries), course.path).id;
  };
  expect(stepWith(['L5.5', 'L7.5'])).toBe('L7.2');
  expect(stepWith(['L5.5', 'L7.5', PART])).toBe(PART);
});
