/** The slow results that pages need. A result that is missing here is only computed later, by its page. */
import { loadSimulation } from '../../src/course/start/simulation.ts';
import { architectures } from '../../src/course/worlds/architectures.ts';
import { presetRun } from '../../src/course/worlds/preset-runs.ts';
import { type FaultPreset, faultPresets } from '../../src/course/worlds/timeline.ts';
import { LANGUAGES, ROOT_LANGUAGE } from '../../src/i18n/language.ts';
import { guideOf } from '../../src/site/exercises/catalog.ts';
import { CATALOG, labIds, loadExercise, loadSetup } from '../../src/site/exercises/index.ts';
import { playedGuide } from '../../src/site/how-to/play-guide.ts';
import { localBank } from '../../src/site/quizzes/bank.ts';
import { playSession } from '../../src/site/sessions/play-session.ts';
import { betRows } from '../../src/site/worlds/bet-rows.ts';
import { preparedDemo } from '../../src/site/worlds/demo-steps.ts';
import { lessonSessions } from './lesson-sessions.ts';

function playSessions(): void {
  for (const lang of LANGUAGES) for (const spec of lessonSessions(lang)) playSession(spec, lang);
}

async function playGuides(): Promise<void> {
  for (const id of CATALOG.flatMap((entry) => guideOf(entry) ?? []))
    for (const lang of LANGUAGES) await playedGuide(id, lang);
}

async function playFaults(): Promise<void> {
  for (const preset of Object.keys(faultPresets) as FaultPreset[])
    for (const architecture of architectures) presetRun(preset, architecture);
  await betRows(ROOT_LANGUAGE);
  await import('../../src/site/figures/failover-runs.ts');
}

function computeQuestions(): void {
  localBank(ROOT_LANGUAGE);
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

/**
 * Astro needs the demo first, and then the others from last to first. If it gets there early and starts computing too,
 * the two processes work towards each other instead of repeating each other's work.
 */
export const JOBS: readonly (() => unknown)[] = [
  playDemo,
  playSessions,
  playGuides,
  playFaults,
  computeQuestions,
  setUpLabs,
];
