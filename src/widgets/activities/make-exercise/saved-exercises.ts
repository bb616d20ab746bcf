/**
 * Saves and deletes the trainer's validated exercises in this browser, and shares state between this page's
 * task pane and the list of saved exercises.
 */
import { signal } from '@preact/signals';
import { fileNameOf } from '#course/files/file-name.ts';
import { ownExercises } from '../../ui/files/document-store.ts';
import type { DraftWithRun } from './draft.ts';

/** Passes an imported draft from the list to the task pane. */
export const importedDraft = signal<DraftWithRun | undefined>(undefined);

/** Incremented whenever an exercise is saved or deleted. */
export const savedExercisesVersion = signal(0);

/** Returns an exercise's download file name, with the suffix by which `exercise check` finds files in a folder. */
export const exerciseFileName = (id: string) => fileNameOf([id], 'exercise.yaml');

export function saveExercise(id: string, file: string): void {
  ownExercises.write(id, file, exerciseFileName(id));
  savedExercisesVersion.value++;
}

export function deleteExercise(id: string): void {
  ownExercises.remove(id);
  savedExercisesVersion.value++;
}
