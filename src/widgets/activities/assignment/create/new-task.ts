/** Creates a task from the trainer's choice or an exercise file. On failure, the functions return an error message. */
import { resolveChoice, type TaskChoice } from '#course/assignment/choice.ts';
import { type NewTask, type TrainerSyllabus, taskTitleInCourse } from '#course/assignment/syllabus.ts';
import type { Lang } from '#i18n/language.ts';
import { loadBank, loadCases, loadPictureEntries } from '../../../study/quiz/load-bank.ts';
import { ownExercises } from '../../../ui/files/document-store.ts';
import { importWithRetry } from '../../../ui/frame/import-with-retry.ts';
import { assignmentTexts } from '../texts.ts';
import { createAssignmentTexts } from './texts.ts';

export async function taskFromChoice(
  lang: Lang,
  syllabus: TrainerSyllabus,
  choice: TaskChoice,
): Promise<NewTask | string> {
  const text = createAssignmentTexts(lang);
  const seed = Math.floor(Math.random() * 2 ** 31);
  try {
    const task = await resolveChoice(choice, {
      syllabus,
      seed,
      loadBank: (ids) => loadBank(lang, ids),
      loadPictures: () => loadPictureEntries(lang),
      casesOf: (family) => loadCases(lang, family),
    });
    const title = task && taskTitleInCourse(task, syllabus, assignmentTexts(lang));
    if (task && title) return { ...task, title };
    return text(choice.kind === 'case' ? 'unknownCase' : 'unknownChoice');
  } catch {
    return text('notLoaded');
  }
}

async function exerciseTask(lang: Lang, file: string): Promise<NewTask | string> {
  const { readExerciseTask } = await importWithRetry(() => import('./exercise-task.ts'));
  return readExerciseTask(lang, file);
}

export async function customExerciseTask(lang: Lang, id: string): Promise<NewTask | string> {
  const file = ownExercises.read(id);
  return file === undefined ? createAssignmentTexts(lang)('unknownExercise') : exerciseTask(lang, file);
}
