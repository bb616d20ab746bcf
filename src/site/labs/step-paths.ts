/** Computes the click paths through the web interface for an exercise's solution, at build time. */

import { asyncBuildResult } from '#course/base/build-results.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import { playStep } from '#course/exercise/play.ts';
import { stepPath } from '#course/exercise/step-path.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import type { Lang } from '#i18n/language.ts';
import { describePath } from '#widgets/workbench/click-path/describe.ts';
import type { PathStep } from '#widgets/workbench/click-path/step.ts';
import { loadSetup } from '../exercises/index.ts';

type StepPaths = Record<string, PathStep[]>;

async function followSolution({ start, steps }: Exercise, lang: Lang): Promise<StepPaths> {
  if (!start) return {};
  const simulation = await loadSimulation(start, loadSetup);
  const paths: StepPaths = {};
  for (const step of steps) {
    paths[step.id] = describePath(stepPath(step, simulation.world), simulation.world, lang, step.buttons);
    const failure = playStep(step, simulation);
    if (failure) throw new Error(`The solution of step '${step.id}' fails: ${JSON.stringify(failure)}`);
  }
  return paths;
}

/**
 * Returns the click path of each step of a built-in lab, keyed by step id. Each path is based on the cluster's state
 * after the earlier steps.
 */
export function stepPaths(lab: Exercise, lang: Lang): Promise<StepPaths> {
  return asyncBuildResult(['step-paths', lab.id, lab.revision, lang], () => followSolution(lab, lang));
}
