/** Builds the dual node in the simulator, and collects its output as a learner would. */

import { bindExercise } from '#course/exercise/bind.ts';
import { playStep } from '#course/exercise/play.ts';
import { runAtOnce } from '#course/script/run.ts';
import { parseSolution } from '#course/script/script.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { COLLECT_COMMAND } from '#my-cluster/collect-command.ts';
import { COURSE_NAMES, valuesOf } from '#my-cluster/lab-check/names.ts';
import { definitionOf } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import { Simulation } from '#simulator/kernel/simulation.ts';
import { DUAL_NODE_ID } from '#site/exercises/catalog.ts';
import { compileSource } from '#site/exercises/files.ts';
import { CATALOG } from '#site/exercises/index.ts';
import { openShell } from '../../support/shell.ts';

export const exercise = compileSource(CATALOG.find(({ id }) => id === DUAL_NODE_ID).source, 'en');
const lab = bindExercise(exercise, {}, valuesOf(COURSE_NAMES));

export const STEP_IDS = lab.steps.map(({ id }) => id);

const played = new Map<string | undefined, ShellWorld>();
const collected = new WeakMap<ShellWorld, Map<string, string>>();

/** Continues on a copy of the World. */
function after(world: ShellWorld, play: (run: Simulation<ShellWorld>) => unknown): ShellWorld {
  const run = new Simulation(definitionOf(world), { keepsCheckpoints: false });
  const failure = play(run);
  if (failure) throw new Error(JSON.stringify(failure));
  const snapshot = run.snapshot();
  if (!snapshot) throw new Error('A command is still running that a copy could not resume.');
  return snapshot;
}

function solvedUpTo(last: string | undefined): ShellWorld {
  const index = STEP_IDS.indexOf(last);
  const world =
    played.get(last) ??
    (index < 0
      ? simulationOf(lab.start).world
      : after(solvedUpTo(STEP_IDS[index - 1]), (run) => playStep(lab.steps[index], run)));
  played.set(last, world);
  return world;
}

/** Plays the solution up to and including the step `last`, and then the script. Tests share the result. */
export function build(last: string | undefined, script = ''): Readonly<ShellWorld> {
  const lines = parseSolution(script, () => undefined);
  return script === '' ? solvedUpTo(last) : after(solvedUpTo(last), (run) => runAtOnce(lines, run));
}

export function collect(world: ShellWorld, node = 'PMX1'): string {
  const texts = collected.get(world) ?? new Map<string, string>();
  const text = texts.get(node) ?? runCollectCommand(world, node);
  collected.set(world, texts.set(node, text));
  return text;
}

function runCollectCommand(world: ShellWorld, node: string): string {
  return openShell(world).type(node, COLLECT_COMMAND, 60_000).text;
}
