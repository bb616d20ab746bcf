import { expect, test } from 'vitest';
import { unpackFile } from '#course/files/packed.ts';
import { parseProgress } from '#course/progress/format.ts';
import { finishedStops } from '#course/progress/learning-path.ts';
import { migrate } from '#course/progress/migrate.ts';
import { EMPTY_PROGRESS, readEntry, readSection } from '#course/progress/saved-progress.ts';
import { summarize, withSummary } from '#course/progress/summary.ts';
import { findLesson, LESSONS, SHORT_COURSE_LESSONS } from '#site/course/course-map.ts';
import { coursePath } from '#site/course/course-path.ts';
import { improvedResultValues } from '#site/lms/result.ts';
import { readBet, writeBet } from '#widgets/study/bet/model.ts';
import { FIFTH_RELEASE, FOURTH_RELEASE, SEVENTH_RELEASE } from '../../released/samples.ts';
import { OPENED } from './opened.ts';
import { recordOf } from './support.ts';

const lessonAt = (path: string) => findLesson(path.slice(1, -1))?.lesson.id;

test.each(OPENED.firstProgress)('$name names the same lessons', ({ local, expected: { kept } }) => {
  const { record } = migrate(local ?? {});
  expect([...readSection(record, 'lessons').keys()]).toEqual(kept.read?.map(lessonAt));
  expect([readEntry(record, 'place', 'lesson')]).toEqual(kept.goesOnAt?.map(lessonAt));
});

test.each(OPENED.firstBets)('$name keeps its values', ({ local }) => {
  const text = local?.['quorate.wager'] ?? '';
  const stored = readBet(text);
  expect(stored.kind === 'placed' && writeBet(stored.wager)).toBe(text);
});

test.each([
  ['0.4.0', FOURTH_RELEASE],
  ['0.5.0', FIFTH_RELEASE],
])('the placement result of %s keeps its answers', (_, samples) => {
  const text = samples.find(({ page }) => page === '/en/placement/').local['quorate.record /'];
  expect(readEntry(parseProgress(text).record, 'placement', 'result')).toEqual(
    JSON.parse(text).sections.placement.result.value,
  );
});

test('the packed SCORM summary of 0.4.0 is read and sent back whole', () => {
  const { suspendData } = FOURTH_RELEASE.find((sample) => sample.suspendData);
  const record = withSummary(EMPTY_PROGRESS, suspendData);
  const unpack = (summary: string) => JSON.parse(unpackFile(JSON.parse(summary).packed, 1_000_000).text);
  expect(unpack(summarize(record))).toEqual(unpack(suspendData));
});

test('the SCORM summary of 0.5.0 keeps its required lesson and the score of the closing quiz', () => {
  const { suspendData } = FIFTH_RELEASE.find((sample) => sample.suspendData);
  expect(JSON.parse(summarize(withSummary(EMPTY_PROGRESS, suspendData)))).toEqual(JSON.parse(suspendData));
});

test.each(OPENED.progress)('$name has read the same lessons', (sample) => {
  const { read, unread = [] } = sample.expected.kept;
  const isRead = (id: string) => readEntry(recordOf(sample), 'lessons', id) === true;
  expect([...read, ...unread].filter((path) => isRead(lessonAt(path)))).toEqual(read);
  // The sample of a passed package names only some of its lessons.
  if (!sample.completion) expect(LESSONS.filter(({ id }) => isRead(id))).toHaveLength(read.length);
});

test.each(OPENED.stops)('$name has finished the same stops', (sample) => {
  const path = coursePath('en', () => true);
  const finished = Object.entries(finishedStops(recordOf(sample), path)).filter(([, isDone]) => isDone);
  expect(finished.map(([stop]) => stop)).toEqual(sample.expected.kept.stops);
});

test('the SCORM summary of 1.0.0 still passes the short course', () => {
  const { suspendData, completion, expected } = SEVENTH_RELEASE.find((sample) => sample.completion);
  const record = withSummary(EMPTY_PROGRESS, suspendData);
  expect(JSON.parse(summarize(record))).toEqual(JSON.parse(suspendData));
  expect(
    improvedResultValues(record, { completion, lessons: [SHORT_COURSE_LESSONS] }, () => ''),
  ).toMatchObject({
    'cmi.core.lesson_status': expected.kept.reported.status,
    'cmi.core.score.raw': expected.kept.reported.score,
  });
});
