/** Builds the dual node in the simulator, and collects its output as a learner would. */

import { bindExercise } from '../../../../src/course/exercise/bind.ts';
import { playStep } from '../../../../src/course/exercise/play.ts';
import { runAtOnce } from '../../../../src/course/script/run.ts';
import { parseSolution } from '../../../../src/course/script/script.ts';
import { simulationOf } from '../../../../src/course/start/simulation.ts';
import { createShellEngine, typeLine } from '../../../../src/course/worlds/start.ts';
import { COLLECT_COMMAND } from '../../../../src/my-cluster/collect-command.ts';
import { COURSE_NAMES, valuesOf } from '../../../../src/my-cluster/lab-check/names.ts';
import type { ShellWorld } from '../../../../src/shell/types.ts';
import { cloneWorld } from '../../../../src/simulator/kernel/simulation.ts';
import { DUAL_NODE_ID } from '../../../../src/site/exercises/catalog.ts';
import { compileSource } from '../../../../src/site/exercises/files.ts';
import { CATALOG } from '../../../../src/site/exercises/index.ts';

export const exercise = compileSource(CATALOG.find(({ id }) => id === DUAL_NODE_ID).source, 'en');
const lab = bindExercise(exercise, {}, valuesOf(COURSE_NAMES));

export const STEP_IDS = lab.steps.map(({ id }) => id);

/** Plays the solution up to and including the step `last`, and then the script. */
export function build(last: string | undefined, script = ''): ShellWorld {
  const simulation = simulationOf(lab.start);
  const steps = lab.steps.slice(0, STEP_IDS.indexOf(last) + 1);
  const failure =
    steps.map((step) => playStep(step, simulation)).find(Boolean) ??
    runAtOnce(
      parseSolution(script, () => undefined),
      simulation,
    );
  if (failure) throw new Error(JSON.stringify(failure));
  return simulation.world;
}

export function collect(world: ShellWorld, node = 'PMX1'): string {
  const engine = createShellEngine(cloneWorld(world, ['events', 'output']));
  typeLine(engine, node, COLLECT_COMMAND);
  engine.runUntil(world.kernel.nowMs + 60_000);
  return engine.world.output
    .slice(world.output.length)
    .filter(({ stream }) => stream === 'stdout' || stream === 'stderr')
    .map(({ text }) => text)
    .join('');
}
