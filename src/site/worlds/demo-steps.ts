/**
 * Plays the live demo at build time, in both typing and clicking mode. Serialises its state before each step and at
 * the end, and measures each step's playing time.
 */
import { createHash } from 'node:crypto';
import { gunzipSync, gzipSync } from 'node:zlib';
import { asyncBuildResult } from '#course/base/build-results.ts';
import { clickedInstructions, viewBefore } from '#course/demo/clicked-step.ts';
import { DemoPlayer, POLL_MS } from '#course/demo/player.ts';
import { type PreparedStep, packStep, unpackStep } from '#course/demo/prepared-step.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import { DEMO_ID } from '#course/exercise/play.ts';
import { type ScriptTarget, simulationTarget } from '#course/script/target.ts';
import { packWorld } from '#course/start/packed-world.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { NEW_BROWSER } from '#course/web-interface/browser.ts';
import type { ClickTarget } from '#course/web-interface/make-gesture.ts';
import type { Lang } from '#i18n/language.ts';
import { cueMs, readingMs, TIME_LAPSE } from '#widgets/activities/demo/playing-time.ts';
import { START_FILE, stepFileName } from '#widgets/activities/demo/step-files.ts';
import type { StepTimes } from '#widgets/activities/demo/timeline.ts';
import type { InputMode } from '#widgets/workbench/input-mode.ts';
import { openSessions } from '#widgets/workbench/scene/cluster-scene.ts';
import { clusterViewTexts } from '#widgets/workbench/web-interface/texts.ts';
import { loadExercise } from '../exercises/index.ts';

interface PreparedDemo {
  /** A hash of the files, so that a page never gets those of another build. */
  readonly version: string;
  /** The packed and gzipped steps by file name. */
  readonly files: ReadonlyMap<string, Uint8Array<ArrayBuffer>>;
  readonly times: StepTimes;
}

/** Rounds to tenths of a second, which keeps the page small. */
const rounded = (ms: number): number => Math.round(ms / 100) * 100;

/** Plays the player's current step, and returns its playing time up to the result. */
function playStep(player: DemoPlayer, stage: ScriptTarget): number {
  let ms = readingMs(player.step, 'ready');
  for (player.play(true); player.state.kind === 'playing';) {
    const instruction = player.next();
    if (instruction.kind === 'wait') stage.apply({ kind: 'advance', ms: POLL_MS });
    ms += instruction.kind === 'wait' ? POLL_MS / TIME_LAPSE : cueMs(instruction);
  }
  return rounded(ms);
}

function playDemo({ start, steps }: Exercise, lang: Lang, form: InputMode) {
  if (!start) throw new Error('The live demo has no cluster.');
  const simulation = simulationOf(start);
  const texts = new Map<string, string>(form === 'type' ? [[START_FILE, packWorld(simulation.world)]] : []);
  const times: number[] = [];
  openSessions(simulation, lang);
  const stage = simulationTarget(simulation);
  const player = new DemoPlayer(steps, stage);
  const clickStage: ClickTarget = Object.assign(simulationTarget(simulation), {
    browser: NEW_BROWSER,
    text: clusterViewTexts(lang),
  });
  if (form === 'click')
    player.clickedForm = (step) => {
      // As in the player, each step starts on the first page. That decides how many clicks it takes.
      clickStage.browser = viewBefore(step, clickStage.world).browser;
      return clickedInstructions(step, clickStage);
    };
  for (let index = 0; index <= steps.length; index++) {
    if (index > 0) times.push(playStep(player, stage));
    const world = player.stepIndex === index ? simulation.snapshot() : undefined;
    if (!world) throw new Error(`The live demo's step '${steps[index - 1]?.id}' does not finish (${form}).`);
    const { entries } = simulation.journal;
    texts.set(stepFileName(form, index), packStep({ entries, marks: player.memory.marks, world }));
  }
  return { texts, times };
}

async function prepare(lang: Lang): Promise<PreparedDemo> {
  const demo = await loadExercise(DEMO_ID, lang);
  const files = new Map<string, Uint8Array<ArrayBuffer>>();
  const hash = createHash('sha256');
  const [typed, clicked] = [playDemo(demo, lang, 'type'), playDemo(demo, lang, 'click')];
  for (const [name, text] of [...typed.texts, ...clicked.texts]) {
    hash.update(text);
    files.set(name, gzipSync(text));
  }
  const result = demo.steps.map((step) => rounded(readingMs(step, 'done')));
  const times = { type: typed.times, click: clicked.times, result };
  return { files, times, version: hash.digest('hex').slice(0, 16) };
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
