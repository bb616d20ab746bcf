/** Work that 0.4.0 stored with a revision and an outcome continues, is handed in and gets the same verdicts. */
import { expect, test } from 'vitest';
import { ASSIGNMENT_FILE, assignmentId, readAssignment } from '#course/assignment/assignment.ts';
import { collectHandIn } from '#course/assignment/collect.ts';
import { readHandIn, writeHandIn } from '#course/assignment/hand-in.ts';
import { progressOf } from '#course/assignment/task-progress.ts';
import { runSync } from '#course/base/task.ts';
import { unpackFile } from '#course/files/packed.ts';
import { readEntry } from '#course/progress/saved-progress.ts';
import { ownVerdictOf } from '#widgets/activities/assignment/learner/OwnGrader.tsx';
import { loadExercise } from '#widgets/workbench/exercises.ts';
import { FOURTH_RELEASE, fieldsOf } from '../../released/samples.ts';
import { gradeClass } from '../course/assignment/grading.ts';
import { openLab } from '../labs/learner.ts';
import { OPENED } from './opened.ts';
import { expectTexts, recordOf } from './support.ts';

const [assignmentFile, handInFile] = FOURTH_RELEASE.find(({ drops }) => drops).drops;
const assignment = readAssignment(assignmentFile.text);
const handIn = readHandIn(handInFile.text);

test('the stored work stays finished and gives the same hand-in', () => {
  const sample = FOURTH_RELEASE.find(({ saves }) => saves);
  const record = recordOf(sample);
  const { id } = handIn.assignment;
  expect(assignment.tasks.map((task) => progressOf(record, id, task))).toEqual(['done', 'done']);
  const collected = runSync(collectHandIn(record, assignment, handIn.name, handIn.handedInAt));
  expect(collected).toMatchObject({ handIn, damaged: [] });
});

test.each(OPENED.assignments)('$name', async (sample) => {
  const linked = readAssignment(unpackFile(fieldsOf(sample).file, ASSIGNMENT_FILE.bytesMax).text);
  const [record, id] = [recordOf(sample), assignmentId(linked)];
  const name = readEntry(record, 'runs', `assignment:${id}/hand-in`).name;
  const collected = runSync(collectHandIn(record, linked, name, 0)).handIn;
  const parts = await gradeClass(linked.tasks, [collected.work]);
  const verdicts = parts.map(({ result }, at) => ownVerdictOf('en', linked.tasks[at], result).label);
  expectTexts(JSON.stringify([linked, verdicts]), sample);
  const file = writeHandIn(collected);
  for (const text of sample.expected.kept.saved) expect(file).toContain(text);
});

test('the hand-in replays to its outcomes and is graded as before', async () => {
  const parts = await gradeClass(assignment.tasks, [handIn.work]);
  expect(parts.map(({ result }) => result.status)).toEqual(['passed', 'not-passed']);
});

test('a revised lab continues at the result of its step', async () => {
  const sample = FOURTH_RELEASE.find(({ page }) => page === '/labs/lab-01/');
  const fields = readEntry(recordOf(sample), 'runs', 'page:labs/lab-01 lab-01');
  const lab = await loadExercise('LAB-01', 'de', {}, Number(fields.revision));
  const { view, scene } = await openLab(lab, fields, undefined, undefined, false);
  expect(scene.notice.value).toBeUndefined();
  expect([view().openIndex, view().stepIndex].map((index) => lab.steps[index].id)).toEqual(['join', 'share']);
});
