import type { Exercise } from '#course/exercise/exercise.ts';
import type { PaperSteps } from '../lab/usePaperProgress.ts';

/** An exercise without a cluster, converted to plain data with precomputed answers. */
export interface PaperExercise extends PaperSteps, Pick<Exercise, 'id' | 'revision' | 'title' | 'tool'> {
  readonly goal: string;
}

export function paperExerciseOf({
  id,
  revision,
  title,
  tool,
  intro,
  steps,
  releasedSteps,
}: Exercise): PaperExercise {
  const paperSteps = steps.map(({ id: step, title: heading, task, done, hints, questions }) => ({
    id: step,
    title: heading,
    task,
    done,
    hints,
    questions: questions.map(({ ask }) => ask()),
  }));
  return { id, revision, title, tool, goal: intro, steps: paperSteps, releasedSteps };
}
