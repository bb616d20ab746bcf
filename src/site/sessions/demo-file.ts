/** Reads the cluster and the steps from the live demo's exercise file. */
import { join } from 'node:path';
import { DEMO_ID } from '#course/exercise/play.ts';
import type { StepFile } from '#course/exercise/schema.ts';
import { LABS_FOLDER, readExercise } from '../exercises/files.ts';

const { file } = readExercise(join(LABS_FOLDER, DEMO_ID));

export const DEMO_CLUSTER = file.start?.cluster ?? '';
export const DEMO_STAGES = file.stages ?? {};

/**
 * Returns the live demo's step with the given id.
 * @throws RangeError when there is no such step.
 */
export function demoStep(id: string): StepFile {
  const step = file.steps.find((one) => one.id === id);
  if (!step) throw new RangeError(`The live demo has no step '${id}'.`);
  return step;
}
