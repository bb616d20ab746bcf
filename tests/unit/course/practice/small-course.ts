/** A course of three lessons and five picture questions, small enough to work out each round by hand. */
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';

export const HOUR_MS = 3_600_000;

/** Noon on a day counted from the first of the tests. */
export const noon = (day = 0) => new Date(2027, 0, 11 + day, 12).getTime();

export const picture = (id, family, lesson, levels = [1], only = {}) => ({
  id,
  family,
  lesson,
  anchor: '',
  levels,
  only,
  example: `${id}~example`,
});

const lesson = (module, term) => ({
  id: `L${module}.1`,
  module: `M${module}`,
  questions: [`M${module}-Q1@2`, `M${module}-Q2`],
  retired: [`M${module}-Q1`],
  cards: [`term/${term}`],
});

export const CATALOG = {
  lessons: [lesson(1, 'quorum'), lesson(2, 'rto'), lesson(4, 'vdev')],
  pictures: [
    picture('M1-P1', 'quorum', 'L1.1', [1, 2, 3]),
    picture('M1-P2', 'failover', 'L1.1'),
    picture('M2-P1', 'data-loss', 'L2.1'),
    picture('M2-P2', 'availability', 'L2.1'),
    picture('M4-P1', 'pool', 'L4.1'),
  ],
};

/** Saved progress with these entries, each as `[section, id, value]`. */
export const recordWith = (...entries) =>
  entries.reduce((record, entry) => withEntry(record, ...entry, noon()), EMPTY_PROGRESS);

export const ALL_READ = CATALOG.lessons.map(({ id }) => ['lessons', id, true]);

export const requestOf = (record, more = {}) => ({
  record,
  catalog: CATALOG,
  nowMs: noon(),
  seed: 1,
  ...more,
});
