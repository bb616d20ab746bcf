/** The saved progress of learners whom the benchmarks imitate. */
import { formatProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, type SavedProgress, withEntry } from '#course/progress/saved-progress.ts';
import { LESSONS } from '#site/course/course-map.ts';

export const ALL_LESSONS_READ = LESSONS.reduce(
  (record, { id }) => withEntry(record, 'lessons', id, true, 1),
  EMPTY_PROGRESS,
);

/** This learner's next step is "Build a cluster". */
export const SHORT_COURSE_PASSED = withEntry(ALL_LESSONS_READ, 'scores', 'course', { right: 1, total: 1 }, 1);

/** Returns a script that puts the progress into a page's storage. */
export const storeProgress = (record: SavedProgress): string =>
  `localStorage.setItem('quorate.record /', ${JSON.stringify(formatProgress(record))})`;
