/**
 * Lazy loading for the demo. With snapshots of its steps precomputed at build time, its cluster is usable before the
 * shell's programs have loaded.
 */
import { useEffect, useLayoutEffect } from 'preact/hooks';
import { chosenIndexes } from '../../../course/demo/plan.ts';
import type { Step } from '../../../course/exercise/exercise.ts';
import type { Start } from '../../../course/start/start.ts';
import type { Lang } from '../../../i18n/language.ts';
import { isDataSaverOn } from '../../ui/browser/data-saver.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { initialPart } from '../../ui/frame/saved-part.ts';
import { type ClusterScene, loadAllPrograms, openScene } from '../../workbench/scene/page-scenes.ts';
import type { TerminalController } from '../../workbench/terminal/terminal-controller.ts';
import { initialInputMode } from './demo-input-mode.ts';
import { openingOf, planOfVersion, versionOf } from './opening.ts';
import type { OutlineStep } from './outline.ts';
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

/** Loads everything for the initial step, in parallel with the simulator. */
function loadOpening(source: DemoSource, files: StepFiles): Promise<unknown> {
  const { scene, outline, from, part } = source;
  const saved = initialPart(scene);
  const fields = saved.kind === 'fields' ? saved.fields : undefined;
  if (fields?.run !== undefined) return loadAllPrograms();
  const plan = planOfVersion(versionOf(outline, fields, part), part);
  const first = chosenIndexes(outline, plan.steps).find((index) => index >= from) ?? from;
  const form = initialInputMode(fields);
  return Promise.all([
    files(stepFileName(form, openingOf(outline, fields)?.stepIndex ?? first)),
    importWithRetry(() => loadScript(source)),
    form === 'click' &&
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
      loadMore: () => loadOpening(source, files),
    }),
  });
}

/** Lets the lesson below the demo render, and loads what later steps use, so that the demo needs no more network. */
function loadRest(): void {
  delete document.documentElement.dataset.demoStarting;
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
