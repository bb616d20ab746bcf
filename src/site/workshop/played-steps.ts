/** Computes the answers for a solution sheet by playing each step's solution, as the lab does. */

import { asyncBuildResult } from '#course/base/build-results.ts';
import type { Exercise, Step } from '#course/exercise/exercise.ts';
import { playStep } from '#course/exercise/play.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { describeFailure } from '#course/script/run.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import { loadSetup } from '../exercises/index.ts';

export interface PlayedStep {
  readonly step: Step;
  /** The step's prediction, with the option that came true. */
  readonly outcome: LocalQuestion | undefined;
  readonly questions: readonly LocalQuestion[];
}

async function answersOf({ id, start, steps }: Exercise): Promise<readonly Omit<PlayedStep, 'step'>[]> {
  const simulation = start && (await loadSimulation(start, loadSetup));
  return steps.map((step) => {
    const failure = simulation && playStep(step, simulation);
    if (failure) throw new Error(`${id}, step '${step.id}': ${describeFailure(failure)}`);
    const world = simulation?.world;
    return {
      outcome: step.prediction?.ask(world),
      questions: step.questions.map(({ ask }) => ask(world)),
    };
  });
}

/** Returns the steps of a built-in lab with their answers. */
export async function playedSteps(lab: Exercise): Promise<readonly PlayedStep[]> {
  const answers = await asyncBuildResult(['step-answers', lab.id, lab.revision, lab.lang], () =>
    answersOf(lab),
  );
  return lab.steps.flatMap((step, index) => (answers[index] ? { step, ...answers[index] } : []));
}
