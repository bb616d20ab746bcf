/** What learners finished in a released version stays finished on the path. */
import { expect, test } from 'vitest';
import { finishedStops } from '#course/progress/learning-path.ts';
import { nextStep } from '#course/progress/next-step.ts';
import { readSection } from '#course/progress/saved-progress.ts';
import { coursePath } from '#site/course/course-path.ts';
import { ALL_SAMPLES } from '../../released/samples.ts';
import { recordOf } from './support.ts';

const path = coursePath('en', () => true);

const learners = ALL_SAMPLES.map((sample) => ({ ...sample, record: recordOf(sample) }));

test('nobody who has read a lesson is sent back to the tour', () => {
  const readers = learners.filter(({ record }) => readSection(record, 'lessons').size > 0);
  expect(readers.length).toBeGreaterThan(5);
  expect(
    readers.filter(({ record }) => nextStep(record, path) === path.tour).map(({ name }) => name),
  ).toEqual([]);
});

test('a passed exam keeps its tick and leads to the certificate', () => {
  const passed = learners.filter(({ record }) =>
    [...readSection(record, 'grades').values()].some(({ isPassed }) => isPassed),
  );
  expect(passed.length).toBeGreaterThan(0);
  for (const { name, record } of passed)
    expect([finishedStops(record, path).exam, nextStep(record, path).slug], name).toEqual([
      true,
      'exam/final',
    ]);
});

test('the short course that an LMS has as passed keeps its tick and leads to "Build a cluster"', () => {
  const { record } = learners.find(({ completion }) => completion === 'short-course');
  expect([finishedStops(record, path).core, nextStep(record, path)]).toEqual([true, path.buildACluster]);
});
