/**
 * Plays the live demo at build time, in both typing and clicking mode, and serialises its state before each step and
 * at the end.
 */
import { createHash } from 'node:crypto';
import { gunzipSync, gzipSync } from 'node:zlib';
import { asyncBuildResult } from '../../course/base/build-results.ts';
import { clickedInstructions } from '../../course/demo/clicked-step.ts';
import { DemoPlayer } from '../../course/demo/player.ts';
import { type PreparedStep, packStep, unpackStep } from '../../course/demo/prepared-step.ts';
import type { Exercise } from '../../course/exercise/exercise.ts';
import { DEMO_ID } from '../../course/exercise/play.ts';
import { simulationTarget } from '../../course/script/target.ts';
import { packWorld } from '../../course/start/packed-world.ts';
import { simulationOf } from '../../course/start/simulation.ts';
import { NEW_BROWSER } from '../../course/web-interface/browser.ts';
import type { ClickTarget } from '../../course/web-interface/make-gesture.ts';
import type { Lang } from '../../i18n/language.ts';
import { START_FILE, stepFileName } from '../../widgets/activities/demo/step-files.ts';
import type { InputMode } from '../../widgets/workbench/input-mode.ts';
import { openSessions } from '../../widgets/workbench/scene/cluster-scene.ts';
import { clusterViewTexts } from '../../widgets/workbench/web-interface/texts.ts';
import { loadExercise } from '../exercises/index.ts';

interface PreparedDemo {
  /** A hash of the files, so that a page never gets those of another build. */
  readonly version: string;
  /** The packed and gzipped steps by file name. */
  readonly files: ReadonlyMap<string, Uint8Array<ArrayBuffer>>;
}

function* packSteps({ start, steps }: Exercise, lang: Lang, form: InputMode): Generator<[string, string]> {
  if (!start) throw new Error('The live demo has no cluster.');
  const simulation = simulationOf(start);
  if (form === 'type') yield [START_FILE, packWorld(simulation.world)];
  openSessions(simulation, lang);
  const player = new DemoPlayer(steps, simulationTarget(simulation));
  const clickStage: ClickTarget = Object.assign(simulationTarget(simulation), {
    browser: NEW_BROWSER,
    text: clusterViewTexts(lang),
  });
  if (form === 'click') player.clickedForm = (step) => clickedInstructions(step, clickStage);
  for (let index = 0; index <= steps.length; index++) {
    const world = player.jump(index) ? undefined : simulation.snapshot();
    if (!world) throw new Error(`The live demo's step '${steps[index - 1]?.id}' does not finish (${form}).`);
    const { entries } = simulation.journal;
    yield [stepFileName(form, index), packStep({ entries, marks: player.memory.marks, world })];
  }
}

async function prepare(lang: Lang): Promise<PreparedDemo> {
  const demo = await loadExercise(DEMO_ID, lang);
  const files = new Map<string, Uint8Array<ArrayBuffer>>();
  const hash = createHash('sha256');
  for (const form of ['type', 'click'] as const) {
    for (const [name, text] of packSteps(demo, lang, form)) {
      hash.update(text);
      files.set(name, gzipSync(text));
    }
  }
  return { files, version: hash.digest('hex').slice(0, 16) };
}

const prepared: Partial<Record<Lang, Promise<PreparedDemo>>> = {};

export function preparedDemo(lang: Lang): Promise<PreparedDemo> {
  prepared[lang] ??= asyncBuildResult(['demo-steps', lang], () => prepare(lang));
  return prepared[lang];
}

/** Returns the precomputed state of the demo in typing mode before the step with that index. */
export async function typedDemoAt(lang: Lang, index: number): Promise<PreparedStep> {
  const file = (await preparedDemo(lang)).files.get(stepFileName('type', index));
  if (!file) throw new RangeError(`The live demo has no step ${index}.`);
  return unpackStep(gunzipSync(file).toString());
}
