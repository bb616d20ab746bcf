/** The slow results that pages need. A result that is missing here is only computed later, by its page. */

import { FAMILY_IDS } from '#course/quiz/pictures/family.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import { architectures } from '#course/three-architectures/architectures.ts';
import { presetRun } from '#course/three-architectures/preset-runs.ts';
import { type FaultPreset, faultPresets } from '#course/three-architectures/timeline.ts';
import { LANGUAGES, ROOT_LANGUAGE } from '#i18n/language.ts';
import { guideOf } from '#site/exercises/catalog.ts';
import { CATALOG, labIds, loadExercise, loadSetup } from '#site/exercises/index.ts';
import { playedGuide } from '#site/how-to/play-guide.ts';
import { stepPaths } from '#site/labs/step-paths.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { familyCases } from '#site/quizzes/pictures.ts';
import { playSession } from '#site/sessions/play-session.ts';
import { workshopSlots } from '#site/workshop/plan.ts';
import { playedSteps } from '#site/workshop/played-steps.ts';
import { demoPowerCut } from '#site/worlds/bet-rows.ts';
import { preparedDemo } from '#site/worlds/demo-steps.ts';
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
