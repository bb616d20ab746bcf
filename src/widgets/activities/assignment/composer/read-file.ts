/** A file that is given to the composer: an exercise to add, or an exported draft. */
import { ASSIGNMENT_LIMITS } from '../../../../course/assignment/assignment.ts';
import { assignmentDraftFile, type Draft } from '../../../../course/assignment/draft.ts';
import type { NewTask } from '../../../../course/assignment/syllabus.ts';
import { DRAFT_BYTES_MAX } from '../../../../course/files/draft-file.ts';
import { readText } from '../../../ui/files/read-text.ts';
import { fileProblemText } from '../../../ui/files/texts.ts';
import type { Lang } from '../../../ui/frame/texts.ts';
import { exerciseTask } from './new-task.ts';

/** A string is the reason why the file cannot be used. */
export async function readComposerFile(lang: Lang, file: File): Promise<Draft | NewTask | string> {
  const whole = await readText(file, DRAFT_BYTES_MAX);
  const draft = 'text' in whole ? assignmentDraftFile.read(whole.text) : undefined;
  if (draft) return 'problem' in draft ? fileProblemText(lang, 'assignment-draft', draft) : draft;
  const read = await readText(file, ASSIGNMENT_LIMITS.exercise);
  return 'problem' in read ? fileProblemText(lang, 'exercise', read) : exerciseTask(lang, read.text);
}
