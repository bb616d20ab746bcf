import { describe, expect, it } from 'vitest';
import { formatProgress, parseProgress } from '#course/progress/format.ts';
import { withImported } from '#course/progress/import.ts';
import { importChanges } from '#course/progress/import-changes.ts';
import { mergedLessonsRead, withSuccessors } from '#course/progress/merged-lessons.ts';
import { migrate } from '#course/progress/migrate.ts';
import { completionOf, skippableLessons } from '#course/progress/progress.ts';
import {
  clearProgress,
  EMPTY_PROGRESS,
  listEntries,
  readEntry,
  recordOf,
  type SavedProgress,
  withEntry,
  writtenAt,
} from '#course/progress/saved-progress.ts';
import { summarize, withSummary } from '#course/progress/summary.ts';
import { COURSE } from '#site/course/course-map.ts';
import { mergedLessons, recordSuccessors } from '#site/course/merged-lessons.ts';
import { moduleOutline } from '#site/course/progress-outline.ts';
import { improvedResultValues } from '#site/lms/result.ts';

const NOW_MS = 1_800_000_000_000;
const LAB = { finishedAt: NOW_MS, hints: 0, solutions: 0 };

type Stored = readonly [section: string, id: string, value: unknown];

const stored = (...entries: readonly Stored[]) =>
  recordOf(entries.map(([section, id, value]) => [section, id, { at: NOW_MS, value }]));
const carried = (record: SavedProgress) => withSuccessors(record, recordSuccessors());

describe.each(mergedLessons())('$id', ({ id, page, successor, successorPage }) => {
  const placement = { finishedAt: NOW_MS, right: ['M2-Q11'], wrong: [], unknown: [], skipped: [id] };
  const old = stored(
    ['lessons', id, true],
    ['visits', id, NOW_MS],
    ['place', 'lesson', id],
    ['placement', 'result', placement],
    ['runs', `page:${page} cluster`, { run: '2-abc' }],
    ['runs', `page:${page}-other cluster`, { run: '2-def' }],
    ['labs', id, LAB],
  );
  const expectRead = (record: SavedProgress) => {
    expect(readEntry(record, 'lessons', successor.id)).toBe(true);
    expect(readEntry(record, 'place', 'lesson')).toBe(successor.id);
  };

  it('counts for its successor in a stored record', () => {
    const record = carried(old);
    expectRead(record);
    expect(readEntry(record, 'visits', successor.id)).toBe(NOW_MS);
    expect(readEntry(record, 'runs', `page:${successorPage} cluster`)).toEqual({ run: '2-abc' });
    expect(listEntries(record)).toHaveLength(listEntries(old).length + 3);
  });

  it('does not let a learner skip its successor, which the placement test asked about separately', () => {
    const record = carried(stored(['placement', 'result', placement]));
    expect(readEntry(record, 'placement', 'result')).toEqual(placement);
    expect(skippableLessons(record)).not.toContain(successor.id);
  });

  it('is counted beside its successor only if both were read', () => {
    const count = (...read) =>
      mergedLessonsRead(carried(stored(...read.map((one) => ['lessons', one, true]))), [
        { id: successor.id, replaces: [id] },
      ]);
    expect([count(id), count(successor.id), count(id, successor.id)]).toEqual([0, 0, 1]);
  });

  it('keeps its own entries, and is carried over only once', () => {
    const record = carried(old);
    for (const section of ['lessons', 'visits', 'runs', 'labs'])
      expect(record.sections[section]).toMatchObject(old.sections[section] ?? {});
    expect(carried(record)).toBe(record);
  });

  it('counts in a file that is imported after everything was deleted, and only once', () => {
    const file = parseProgress(formatProgress(old));
    if (file.kind !== 'found') throw new Error(`The file is ${file.kind}.`);
    const record = carried(withImported(clearProgress(EMPTY_PROGRESS, NOW_MS - 1), file.record));
    expectRead(record);
    expect(importChanges(record, file.record).kinds).toEqual([]);
  });

  it('counts in the progress of the first release', () => {
    const progress = JSON.stringify({ version: 1, read: [id], last: id });
    expectRead(carried(migrate({ 'quorate.progress': progress }).record));
  });

  it('counts in a SCORM summary, which goes back with both lessons', () => {
    const record = carried(withSummary(EMPTY_PROGRESS, summarize(old)));
    expectRead(record);
    expect(JSON.parse(summarize(record)).lessons).toEqual({ [id]: true, [successor.id]: true });
  });

  it('leaves alone what the learner has done in the successor', () => {
    const work = `page:${successorPage} cluster`;
    const own = withEntry(withEntry(old, 'runs', work, { run: 'own' }, 5), 'lessons', successor.id, true, 5);
    expect(readEntry(carried(own), 'runs', work)).toEqual({ run: 'own' });
    expect(writtenAt(carried(own), 'lessons', successor.id)).toBe(5);
  });

  it('lets the learner mark the successor as unread', () => {
    const unread = withEntry(carried(old), 'lessons', successor.id, undefined, NOW_MS);
    expect(carried(unread)).toBe(unread);
  });
});

it('does not change a record without merged lessons', () => {
  const record = stored(['lessons', 'L2.1', true], ['lessons', 'L2.40', true], ['lessons', 'L2.4', null]);
  expect(carried(record)).toBe(record);
});

describe('a lab that came from another module', () => {
  const modules = COURSE.map(moduleOutline);
  const labs = modules.flatMap(({ lessons }) => lessons.flatMap((lesson) => lesson.labs));
  const finishedWithout = (...open: string[]) =>
    stored(
      ...modules.flatMap(({ slug, lessons }): Stored[] => [
        ['scores', slug, { right: 1, total: 1 }],
        ...lessons.map(({ id }): Stored => ['lessons', id, true]),
      ]),
      ...labs.filter(({ id }) => !open.includes(id)).map(({ id }): Stored => ['labs', id, LAB]),
    );

  it('is optional, unlike one that stayed in its module', () => {
    expect(labs.filter(({ isOptional }) => isOptional).map(({ id }) => id)).toEqual(['L2.4', 'L8.4']);
    const lacksLab = (record) =>
      modules.map((module) => completionOf(record, module).labs).some(({ done, total }) => done < total);
    expect(lacksLab(finishedWithout('L2.4', 'L8.4'))).toBe(false);
    expect(lacksLab(finishedWithout('L4.3'))).toBe(true);
  });

  it.each(modules.filter(({ slug }) => slug === 'dual-node' || slug === 'ceph'))(
    'is not needed to pass $slug in an LMS, and counts once finished',
    (module) => {
      const record = finishedWithout('L2.4', 'L8.4');
      const values = improvedResultValues(record, { completion: 'exam', lessons: [], module }, () => '');
      expect(values).toMatchObject({ 'cmi.core.lesson_status': 'passed', 'cmi.core.score.raw': '100' });
      const total = completionOf(record, module).labs.total + 1;
      expect(completionOf(finishedWithout(), module).labs).toEqual({ done: total, total });
    },
  );
});
