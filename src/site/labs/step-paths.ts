/** The click paths of an exercise's solution, worked out when the site is built. */

import type { Exercise } from '../../course/exercise/exercise.ts';
import { playStep } from '../../course/exercise/play.ts';
import { loadSimulation } from '../../course/start/simulation.ts';
import type { Lang } from '../../i18n/language.ts';
import { stepPath } from '../../widgets/activities/lab/click/step-path.ts';
import { describePath } from '../../widgets/workbench/click-path/describe.ts';
import type { PathStep } from '../../widgets/workbench/click-path/step.ts';
import { loadSetup } from '../exercises/index.ts';

/** By step id. Each path is described on the cluster as the earlier steps leave it. */
export async function stepPaths({ start, steps }: Exercise, lang: Lang): Promise<Record<string, PathStep[]>> {
  if (!start) return {};
  const simulation = await loadSimulation(start, loadSetup);
  const paths: Record<string, PathStep[]> = {};
  for (const step of steps) {
    paths[step.id] = describePath(stepPath(step, simulation.world), simulation.world, lang);
    const failure = playStep(step, simulation);
    if (failure) throw new Error(`The solution of step '${step.id}' fails: ${JSON.stringify(failure)}`);
  }
  return paths;
}
