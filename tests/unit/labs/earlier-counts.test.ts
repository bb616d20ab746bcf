/** Up to 0.4.0, the simulator placed damage 512 KiB off, so the sample solution of LAB-03 counted 471 errors. */
import { expect, it } from 'vitest';
import { loadExercise } from '#widgets/workbench/exercises.ts';
import { grade, labTask, recorder, statuses } from '../course/assignment/grading.ts';
import { openLab } from './learner.ts';

it.each([
  [1, { 467: true, 471: true, 472: false }],
  [2, { 467: true, 471: false }],
])('revision %i of LAB-03 grades the error counts as %o', async (revision, verdicts) => {
  const lab = await loadExercise('LAB-03', 'en', {}, revision);
  const learner = await openLab(lab);
  const { answer, work } = recorder(learner);
  for (const _ of lab.steps) {
    learner.solve();
    answer();
  }
  const { journal, answers } = work();
  const works = Object.keys(verdicts).map((typed) => ({
    journal,
    answers: { 'scrub/count': { ...answers['scrub/count'], answer: { kind: 'number', typed } } },
  }));
  const found = statuses(await grade(labTask(lab), ...works));
  expect(found.map((status) => status === 'passed')).toEqual(Object.values(verdicts));
});
