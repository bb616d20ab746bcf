/** The slow results that pages need. A result that is missing here is only computed later, by its page. */

import { FAMILY_IDS } from '../../src/course/quiz/pictures/family.ts';
import { loadSimulation } from '../../src/course/start/simulation.ts';
import { architectures } from '../../src/course/three-architectures/architectures.ts';
import { presetRun } from '../../src/course/three-architectures/preset-runs.ts';
import { type FaultPreset, faultPresets } from '../../src/course/three-architectures/timeline.ts';
import { LANGUAGES, ROOT_LANGUAGE } from '../../src/i18n/language.ts';
import { guideOf } from '../../src/site/exercises/catalog.ts';
import { CATALOG, labIds, loadExercise, loadSetup } from '../../src/site/exercises/index.ts';
import { playedGuide } from '../../src/site/how-to/play-guide.ts';
import { stepPaths } from '../../src/site/labs/step-paths.ts';
import { localBank } from '../../src/site/quizzes/bank.ts';
import { familyCases } from '../../src/site/quizzes/pictures.ts';
import { playSession } from '../../src/site/sessions/play-session.ts';
import { workshopSlots } from '../../src/site/workshop/plan.ts';
import { playedSteps } from '../../src/site/workshop/played-steps.ts';
import { demoPowerCut } from '../../src/site/worlds/bet-rows.ts';
import { preparedDemo } from '../../src/site/worlds/demo-steps.ts';
import { lessonSessions } from './lesson-sessions.ts';

function playSessions(): void {
  for (const lang of LANGUAGES.toReversed()) for (const spec of lessonSessions(lang)) playSession(spec, lang);
}

async function playGuides(): Promise<void> {
  for (const lang of LANGUAGES.toReversed())
    for (const id of CATALOG.flatMap((entry) => guideOf(entry) ?? [])) await playedGuide(id, lang);
}

async function playFaults(): Promise<void> {
  for (const preset of Object.keys(faultPresets) as FaultPreset[])
    for (const architecture of architectures) presetRun(preset, architecture);
  await demoPowerCut();
}

function computeQuestions(): void {
  localBank(ROOT_LANGUAGE);
  for (const family of FAMILY_IDS) familyCases(family);
}

async function setUpLabs(): Promise<void> {
  for (const id of labIds) {
    const { start } = await loadExercise(id);
    if (start) await loadSimulation(start, loadSetup);
  }
}

async function playDemo(): Promise<void> {
  for (const lang of LANGUAGES) await preparedDemo(lang);
}

async function playWorkshop(): Promise<void> {
  for (const lang of LANGUAGES.toReversed()) {
    for (const slot of await workshopSlots(lang)) {
      if (slot.kind !== 'lab') continue;
      await playedSteps(slot.lab);
      await stepPaths(slot.lab, lang);
    }
  }
}

/** In the order in which Astro needs their results. It writes the English lessons before most German ones. */
export const JOBS: readonly (() => unknown)[] = [
  playDemo,
  setUpLabs,
  playFaults,
  computeQuestions,
  playSessions,
  playGuides,
  playWorkshop,
];
