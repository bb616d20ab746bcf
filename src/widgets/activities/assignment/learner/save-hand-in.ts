/**
 * Saves the hand-in: the file with the learner's work on an assignment. This module imports the decoder for saved
 * simulation runs, so it is loaded on demand.
 */
import { collectHandIn } from '#course/assignment/collect.ts';
import { HAND_IN_FILE, readHandIn, writeHandIn } from '#course/assignment/hand-in.ts';
import { runAsync } from '#course/base/task.ts';
import { fileNameOf } from '#course/files/file-name.ts';
import type { FileProblem } from '#course/files/problem.ts';
import { saveJsonFile } from '../../../ui/browser/save-file.ts';
import { fileProblemText } from '../../../ui/files/texts.ts';
import { progressStore } from '../../../ui/progress/store.ts';
import type { Notice } from '../Notices.tsx';
import { assignmentTexts } from '../texts.ts';
import type { AssignmentContext } from './task-rows.ts';

/** Validates the file as the trainer's page will, while the learner can still fix a problem. */
function problemOf(file: string): FileProblem | undefined {
  const { bytesMax } = HAND_IN_FILE;
  if (new Blob([file]).size > bytesMax) return { problem: 'too-large', bytesMax };
  const read = readHandIn(file);
  return 'problem' in read ? read : undefined;
}

export async function saveHandIn(
  { lang, assignment, syllabus }: AssignmentContext,
  name: string,
): Promise<readonly Notice[]> {
  const text = assignmentTexts(lang);
  const { handIn, damaged } = await runAsync(
    collectHandIn(progressStore.record, assignment, name, Date.now(), syllabus.successors),
  );
  const file = writeHandIn(handIn);
  const problem = problemOf(file);
  if (problem)
    return [{ text: `${text('notSaved')} ${fileProblemText(lang, 'hand-in', problem)}`, isProblem: true }];
  const fileName = fileNameOf(['hand-in', assignment.title, handIn.name], 'json');
  saveJsonFile(fileName, file);
  return [
    { text: text('saved', { file: fileName }) },
    ...damaged.map(({ title }) => ({ text: text('damagedWork', { title }), isProblem: true })),
  ];
}
