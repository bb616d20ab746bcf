import { expect, it } from 'vitest';
import { EMPTY_PROGRESS, recordOf, type SavedProgress, withEntry } from '#course/progress/saved-progress.ts';
import { recapText } from '#site/landing/recap.ts';

const LESSONS = [
  { id: 'L1.1', title: 'Clusters', summary: 'Nodes share one configuration.' },
  { id: 'L1.3', title: 'Quorum', summary: 'Only a majority may act.' },
];

const withLesson = (record: SavedProgress, id: string, atMs: number) =>
  withEntry(withEntry(record, 'visits', id, atMs, atMs), 'lessons', id, true, atMs);
const withBuildACluster = (record: SavedProgress, atMs: number) =>
  withEntry(record, 'labs', 'first-hour', { finishedAt: atMs, hints: 0, solutions: 0 }, atMs);

it('has no recap before anything is finished', () => {
  expect(recapText('en', withEntry(EMPTY_PROGRESS, 'visits', 'L1.1', 5, 5), LESSONS)).toBe('');
});

it('quotes the lesson that was read last, not the furthest one', () => {
  const record = withLesson(withLesson(EMPTY_PROGRESS, 'L1.3', 10), 'L1.1', 20);
  expect(recapText('en', record, LESSONS)).toBe('You last read “Clusters”: Nodes share one configuration.');
});

it('quotes the lesson that was opened last if the results come from an LMS', () => {
  const record = recordOf(
    LESSONS.toReversed().map(({ id }) => ['lessons', id, { at: 0, value: true }] as const),
  );
  expect(recapText('en', withEntry(record, 'place', 'lesson', 'L1.1', 0), LESSONS)).toContain('Clusters');
});

it('does not call a lesson read that only its lab has counted', () => {
  const credited = (record: SavedProgress) => withEntry(record, 'lessons', 'L1.3', true, 20);
  expect(recapText('en', credited(EMPTY_PROGRESS), LESSONS)).toBe('');
  expect(recapText('en', credited(withLesson(EMPTY_PROGRESS, 'L1.1', 10)), LESSONS)).toContain('Clusters');
});

it('names "Build a cluster" until a lesson is read after it', () => {
  expect(recapText('de', withBuildACluster(EMPTY_PROGRESS, 20), LESSONS)).toContain(
    'einen Cluster aufgebaut',
  );
  const record = withBuildACluster(withLesson(EMPTY_PROGRESS, 'L1.1', 10), 20);
  expect(recapText('en', record, LESSONS)).toContain('built a cluster');
  expect(recapText('en', withLesson(record, 'L1.3', 30), LESSONS)).toContain('Quorum');
});
