/**
 * Runs a custom exercise whose file is embedded in the assignment. Only such a task downloads the YAML reader and the
 * schema.
 */
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';
import { exerciseProblemText } from '../shared-exercise/link-and-messages.ts';
import { PlayedFile } from '../shared-exercise/PlayedFile.tsx';
import type { ExercisePageContext } from '../shared-exercise/page-context.ts';

interface Props {
  readonly setting: ExercisePageContext;
  /** The content of the exercise file. */
  readonly text: string;
  readonly refuse: (message: string) => ComponentChildren;
}

export function OwnExercise({ setting, text, refuse }: Props) {
  const read = useMemo(() => readStandaloneExercise(text), [text]);
  if ('problem' in read) return <>{refuse(exerciseProblemText(setting.lang, read))}</>;
  return <PlayedFile setting={setting} refuse={refuse} file={read.file} />;
}
