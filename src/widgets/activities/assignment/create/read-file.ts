/** Reads a file opened in "Create an assignment": an exercise to add, or an exported draft. */
import { ASSIGNMENT_LIMITS } from '#course/assignment/assignment.ts';
import { assignmentDraftFile, type Draft } from '#course/assignment/draft.ts';
import type { NewTask } from '#course/assignment/syllabus.ts';
import { DRAFT_BYTES_MAX } from '#course/files/draft-file.ts';
import type { Lang } from '#i18n/language.ts';
import { readText } from '../../../ui/files/read-text.ts';
import { fileProblemText } from '../../../ui/files/texts.ts';
import { importWithRetry } from '../../../ui/frame/import-with-retry.ts';

/**
 * Returns the draft or task in the file. Strings in the result are warnings, or the reason why the file cannot be
 * used.
 */
export async function readAssignmentFile(
  lang: Lang,
  file: File,
): Promise<readonly (Draft | NewTask | string)[]> {
  const whole = await readText(file, DRAFT_BYTES_MAX);
  const draft = 'text' in whole ? assignmentDraftFile.read(whole.text) : undefined;
  if (draft) return ['problem' in draft ? fileProblemText(lang, 'assignment-draft', draft) : draft];
  const read = await readText(file, ASSIGNMENT_LIMITS.exercise);
  if ('problem' in read) return [fileProblemText(lang, 'exercise', read)];
  const { readExerciseTask, readWarnings } = await importWithRetry(() => import('./exercise-task.ts'));
  const task = readExerciseTask(lang, read.text);
  return typeof task === 'string' ? [task] : [task, ...readWarnings(lang, read.text)];
}
