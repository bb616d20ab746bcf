/** After a login, which leaves only the database, each attempt in an LMS finds its own record again. */
import { createStore, setMany } from 'idb-keyval';
import { beforeEach, describe, expect, test } from 'vitest';
import { parseProgress } from '#course/progress/format.ts';
import { readSection } from '#course/progress/saved-progress.ts';
import { findLesson } from '#site/course/course-map.ts';
import { launch, PROGRESS_KEY, prepareWindow } from '../site/lms/launch-page.ts';
import { OPENED } from './opened.ts';

beforeEach(prepareWindow);

describe.each([
  ['before', 0],
  ['after', 1],
])('the attempt %s the reset', (_, attempt) => {
  test.each(OPENED.attempts)('$name', async ({ database, locations, expected }) => {
    await setMany(Object.entries(database.entries), createStore(database.name, database.store));
    // The summary is empty, so that the lesson can come only from the browser's record.
    await launch({
      'cmi.core.student_id': database.learner,
      'cmi.core.lesson_location': locations[attempt],
      'cmi.suspend_data': '{}',
    });
    const { record } = parseProgress(localStorage.getItem(PROGRESS_KEY));
    const { lesson } = findLesson(expected.kept.readInAttempt[attempt].slice(1, -1));
    expect([...readSection(record, 'lessons').keys()]).toEqual([lesson.id]);
  });
});
