/**
 * Lazy loading for the demo. With snapshots of its steps precomputed at build time, its cluster is usable before the
 * shell's programs have loaded.
 */
import { useEffect, useLayoutEffect } from 'preact/hooks';
import { playingOrder } from '#course/demo/plan.ts';
import type { Step } from '#course/exercise/exercise.ts';
import type { Start } from '#course/start/start.ts';
import type { Lang } from '#i18n/language.ts';
import { isDataSaverOn } from '../../ui/browser/data-saver.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { initialPart } from '../../ui/frame/saved-part.ts';
import { type ClusterScene, loadAllPrograms, openScene } from '../../workbench/scene/page-scenes.ts';
import type { TerminalController } from '../../workbench/terminal/terminal-controller.ts';
import { initialInputMode } from './demo-input-mode.ts';
import { openingOf, planOfVersion, versionOf } from './opening.ts';
import { type OutlineStep, openingStep, shownSteps } from './outline.ts';
import { START_FILE, type StepFiles, stepFileName, stepFilesAt } from './step-files.ts';

/**
 * Delay before the shell programs load. It keeps the main thread free for the first cluster picture and any queued
 * command.
 */
const PROGRAMS_DELAY_MS = 1000;

export interface ScriptSource {
  readonly lang: Lang;
  /** The steps of a demo recorded by a presenter. Without them, the course's live demo is played. */
  readonly recorded?: readonly Step[] | undefined;
  /** The folder of the precomputed steps, relative to the language's root. Empty in a build that lacks them. */
  readonly stepFolder?: string;
}

export interface DemoSource extends ScriptSource {
  readonly scene: string;
  readonly scenario: string | Start;
  /** The ids and titles of all steps. */
  readonly outline: readonly OutlineStep[];
  /** Index of the first step. */
  readonly from: number;
  /** In a lesson, the ids of its steps. A link to another step opens the whole demo. */
  readonly part?: readonly string[] | undefined;
  readonly layout: 'page' | 'embedded' | 'slide';
}

async function loadLiveDemo(lang: Lang): Promise<readonly Step[]> {
  const { loadExercise } = await import('../../workbench/exercises.ts');
  return (await loadExercise('live-demo', lang)).steps;
}

type Script = readonly [typeof import('./demo-playback.ts'), readonly Step[]];

/** Loads the playback code and the demo's steps. */
export function loadScript({ lang, recorded }: ScriptSource): Promise<Script> {
  return Promise.all([import('./demo-playback.ts'), recorded ?? loadLiveDemo(lang)]);
}

export function stepFilesOf({ lang, stepFolder }: ScriptSource): StepFiles | undefined {
  return stepFolder ? stepFilesAt(pagePath(lang, stepFolder)) : undefined;
}

/** The index of the step that the link names, or else of the first shown step at or after `from`. */
function initialStepIndex(source: DemoSource, link: Fields | undefined): number {
  const { outline, from, part: lessonStepIds } = source;
  const version = versionOf(outline, link, lessonStepIds);
  const shown = shownSteps(outline, playingOrder(outline, planOfVersion(version, lessonStepIds)));
  return openingOf(outline, link)?.stepIndex ?? openingStep(shown, from)?.index ?? from;
}

/** Loads everything for the initial step, in parallel with the simulator. */
function loadInitialStep(source: DemoSource, files: StepFiles): Promise<unknown> {
  const savedOrLinked = initialPart(source.scene);
  const link = savedOrLinked.kind === 'fields' ? savedOrLinked.fields : undefined;
  // A recorded run is replayed, which needs the programs instead of a snapshot.
  if (link?.run !== undefined) return loadAllPrograms();
  const inputMode = initialInputMode(link);
  return Promise.all([
    files(stepFileName(inputMode, initialStepIndex(source, link))),
    importWithRetry(() => loadScript(source)),
    inputMode === 'click' &&
      importWithRetry(() =>
        Promise.all([import('./click-mode.tsx'), import('../../workbench/browser-view/index.ts')]),
      ),
  ]);
}

export function openDemoScene(source: DemoSource): ClusterScene {
  const { scene, scenario, lang, layout } = source;
  // The audience's window replays the presenter's inputs, so a slide needs the programs from the start.
  const files = layout === 'slide' ? undefined : stepFilesOf(source);
  return openScene(scene, {
    scenario,
    lang,
    pace: 'paused',
    ...(files && {
      programs: 'on-demand',
      loadWorld: () => files(START_FILE),
      loadMore: () => loadInitialStep(source, files),
    }),
  });
}

/** Lets the lesson below the demo render, and loads what later steps use, so that the demo needs no more network. */
function loadRest(): void {
  delete document.documentElement.dataset.linkedWidget;
  if (isDataSaverOn()) return;
  void loadAllPrograms();
  void importWithRetry(() => import('../../workbench/picture/PoolPicture.tsx'));
}

/**
 * Queues entered commands until the demo has opened. Then loads the rest, once the viewer has stopped
 * seeking for a moment.
 */
export function useDemoStartup(scene: ClusterScene, terminals: TerminalController, isOpen: boolean): void {
  useLayoutEffect(() => (isOpen ? undefined : terminals.hold()), [isOpen]);
  useEffect(() => {
    const timer = isOpen ? setTimeout(loadRest, PROGRAMS_DELAY_MS) : undefined;
    return () => clearTimeout(timer);
  }, [isOpen, scene.restores.value]);
}
