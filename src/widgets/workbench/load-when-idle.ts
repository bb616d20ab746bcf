/** Prefetches the code that a lab does not need for its first command, while the learner reads. */

import type { Step } from '../../course/exercise/exercise.ts';
import { commandsOf } from '../../course/script/script.ts';
import { catalog } from '../../shell/programs/catalog.ts';
import { registry, wordsIn } from '../../shell/programs/registry.ts';
import { isDataSaverOn } from '../ui/browser/data-saver.ts';
import type { ClusterScene } from './scene/page-scenes.ts';
import { FULL_TERMINAL_MEDIA } from './terminal/useScreenChoice.ts';

/** The delay before each download. Safari has no `requestIdleCallback` and relies on this delay alone. */
const PAUSE_MS = 500;

/** Resolves after a pause during which no input was entered and none was waiting for a download. */
async function waitUntilIdle(scene: ClusterScene): Promise<void> {
  const { position } = scene.mark();
  await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  if ('requestIdleCallback' in window) await new Promise((resolve) => requestIdleCallback(resolve));
  if (scene.pending.peek() || scene.mark().position !== position) await waitUntilIdle(scene);
}

function waitForFirstInput(scene: ClusterScene): Promise<void> {
  return new Promise((resolve) => scene.canUndo.subscribe((hasInput) => hasInput && resolve()));
}

const solutionWordsOf = (steps: readonly Step[]): readonly string[] =>
  steps.flatMap(({ solution }) => commandsOf(solution)).flatMap(({ text }) => wordsIn(text));

/**
 * Prefetches the shell's programs, the terminal, the editor and the web interface, one at a time to avoid long tasks.
 * Until the learner's first input, only the programs of the first step load.
 */
export async function loadWhenIdle(steps: readonly Step[], scene: ClusterScene): Promise<void> {
  if (isDataSaverOn()) return;
  const programGroups = Object.values(catalog).map(({ names }) => wordsIn(names));
  const labProgramGroups = solutionWordsOf(steps).flatMap((word) =>
    programGroups.filter((names) => names.includes(word)),
  );
  const loadSteps = [
    () => registry.load(solutionWordsOf(steps.slice(0, 1))),
    () => waitForFirstInput(scene),
    ...[...new Set([...labProgramGroups, ...programGroups])].map((names) => () => registry.load(names)),
    () => matchMedia(FULL_TERMINAL_MEDIA).matches && import('./terminal/xterm-screen.ts'),
    () => import('./terminal/PlainEditor.tsx'),
    () => import('./browser-view/index.ts'),
  ];
  try {
    for (const load of loadSteps) {
      await waitUntilIdle(scene);
      await load();
    }
  } catch {
    // Anything still missing is downloaded on first use, and a failure is reported then.
  }
}
