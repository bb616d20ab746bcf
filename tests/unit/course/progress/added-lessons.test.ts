import { describe, expect, it } from 'vitest';
import { withLessonRead } from '#course/progress/added-lessons.ts';
import { formatProgress, parseProgress } from '#course/progress/format.ts';
import { withImported } from '#course/progress/import.ts';
import { migrate } from '#course/progress/migrate.ts';
import { nextStep } from '#course/progress/next-step.ts';
import { EMPTY_PROGRESS, readEntry, withEntry } from '#course/progress/saved-progress.ts';
import { hasReadAll } from '#course/progress/standing.ts';
import { summarize, withSummary } from '#course/progress/summary.ts';
import { COURSE, LESSONS, requiredWithLesson } from '#site/course/course-map.ts';
import { mergedLessons } from '#site/course/merged-lessons.ts';
import { moduleOutline } from '#site/course/progress-outline.ts';
import { improvedResultValues } from '#site/lms/result.ts';
import { ALL_SAMPLES, FOURTH_RELEASE } from '../../../released/samples.ts';
import {
  course,
  HOUR,
  LABS,
  lab,
  PASS,
  placementEntries,
  read,
  recordOf,
  score,
} from '../advice/learners.ts';

const ADDED = LESSONS.filter(({ added }) => added).map(({ id }) => id);
const ADDED_CORE = LESSONS.filter(({ added, core }) => added && core).map(({ id }) => id);
const OLD = LESSONS.filter(({ added }) => !added).map(({ id }) => id);
const EXERCISES = [
  ...LABS.map((id) => lab(id)),
  ...COURSE.map(({ slug }) => score(slug, 10)),
  score('course', 10),
];
const PACKED = withSummary(EMPTY_PROGRESS, FOURTH_RELEASE.find((sample) => sample.suspendData).suspendData);

/** Reads lessons as this version's pages do. */
const reading = (record, ids) =>
  ids.reduce((next, id) => withLessonRead(next, id, requiredWithLesson(id), 100 * HOUR), record);
const throughLms = (record) => withSummary(EMPTY_PROGRESS, summarize(record));
const throughFile = (record) => withImported(EMPTY_PROGRESS, parseProgress(formatProgress(record)).record);

/** The status that an LMS without a stored status receives under the `reading` rule. */
function statusOf(record, module?) {
  const lessons = (module ? [module] : COURSE).map((one) => one.lessons);
  const scored = { completion: 'reading', lessons, module: module && moduleOutline(module) } as const;
  return improvedResultValues(record, scored, () => '')['cmi.core.lesson_status'];
}

it('marks every lesson that the released course lacked as added', () => {
  expect(OLD).toHaveLength(38 - mergedLessons().length);
  expect(LESSONS.filter(({ id }) => !readEntry(PACKED, 'lessons', id)).map(({ id }) => id)).toEqual(ADDED);
});

describe.each([
  ['in the browser', (record) => record],
  ['restored from an LMS', throughLms],
  ['imported from a file', throughFile],
])('a record %s', (_, restore) => {
  const finished = restore(recordOf(read(...OLD), EXERCISES));

  it('that finished the course of 38 lessons stays finished', () => {
    expect(statusOf(finished)).toBe('completed');
    for (const module of COURSE) {
      expect(statusOf(finished, module)).toBe('passed');
      expect(statusOf(restore(recordOf(read(...OLD))), module)).toBe('completed');
    }
  });

  it('is offered the added lessons as unread', () => {
    const [first, second] = ADDED_CORE;
    expect(nextStep(finished, course.path).id).toBe(first);
    expect(nextStep(reading(finished, [first]), course.path).id).toBe(second);
  });

  it('stays finished when an added lesson is read, or the old ones are read again', () => {
    for (const ids of [[ADDED[0]], OLD]) expect(statusOf(reading(finished, ids))).toBe('completed');
  });

  it('keeps its certificate', () => {
    const record = restore(recordOf(read(...OLD), [PASS]));
    expect([nextStep(record, course.path).id, statusOf(record)]).toEqual(['done', 'passed']);
  });

  it('keeps a finished module while the learner reads on, and needs the added lesson of an unfinished one', () => {
    const at = OLD.indexOf('L7.2');
    const record = restore(reading(restore(recordOf(read(...OLD.slice(0, at)))), OLD.slice(at)));
    expect([statusOf(record, COURSE[5]), statusOf(record, COURSE[7])]).toEqual(['completed', 'incomplete']);
  });

  it('of a learner who starts now needs the added lessons', () => {
    const record = restore(reading(recordOf(EXERCISES), OLD));
    expect(statusOf(record)).toBe('incomplete');
    expect(statusOf(reading(record, ADDED))).toBe('completed');
  });
});

it('keeps a module finished when a mark is removed and set again', () => {
  const unmarked = withEntry(PACKED, 'lessons', 'L5.1', undefined, HOUR);
  expect(hasReadAll(reading(unmarked, ['L5.1']), [COURSE[5].lessons])).toBe(true);
});

describe('the released samples', () => {
  const records = ALL_SAMPLES.flatMap(({ name, local = {}, file, suspendData }) => {
    const text = local['quorate.record /'] ?? (file?.of === 'record' ? file.text : undefined);
    if (text) return [{ name, record: parseProgress(text).record }];
    if (suspendData) return [{ name, record: withSummary(EMPTY_PROGRESS, suspendData) }];
    return local['quorate.progress'] ? [{ name, record: migrate(local).record }] : [];
  });

  it.each(records)('$name keeps the modules that it had read', ({ record }) => {
    for (const { lessons } of course.modules)
      if (lessons.every(({ id, added }) => added || readEntry(record, 'lessons', id)))
        expect(hasReadAll(record, [lessons])).toBe(true);
    const skipped = readEntry(record, 'placement', 'result')?.skipped ?? [];
    expect(skipped).not.toContain(nextStep(record, course.path).id);
  });

  it('include suspend data that completed the course and each module', () => {
    const withoutExam = { ...PACKED, sections: { lessons: PACKED.sections.lessons } };
    for (const module of [undefined, ...COURSE]) expect(statusOf(withoutExam, module)).toBe('completed');
  });
});

describe('a placement result', () => {
  const stepAfter = (result) => {
    const entries = placementEntries({ finishedAt: 1, right: [], wrong: [], unknown: [], ...result });
    return nextStep(recordOf(entries), course.path).id;
  };

  it('from before the added lessons skips them with the rest of their module', () => {
    expect(stepAfter({ skipped: OLD.filter((id) => id !== 'L8.3') })).toBe('L8.3');
    expect(stepAfter({ skipped: OLD.filter((id) => id !== 'L5.4') })).toBe('L5.5');
  });

  it('from this version skips them only if it says so', () => {
    expect(stepAfter({ skipped: OLD, added: ADDED })).toBe('L5.5');
    expect(stepAfter({ skipped: [...OLD, 'L5.5', 'L7.6'], added: ADDED })).toBe('L7.5');
  });
});
