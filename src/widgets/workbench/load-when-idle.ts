/** Prefetches the code that a lab does not need for its first command, while the learner reads. */

import type { Step } from '#course/exercise/exercise.ts';
import { commandsOf } from '#course/script/script.ts';
import { familiesToPrefetch, registry, wordsIn } from '#shell/programs/registry.ts';
import { isDataSaverOn } from '../ui/browser/data-saver.ts';
import { idleAfter } from '../ui/browser/idle.ts';
import type { ClusterScene } from './scene/page-scenes.ts';
import { FULL_TERMINAL_MEDIA } from './terminal/useScreenChoice.ts';

/** The delay before each download. */
const PAUSE_MS = 500;

/** Resolves after a pause during which no input was entered and none was waiting for a download. */
async function waitUntilIdle(scene: ClusterScene): Promise<void> {
  const { position } = scene.mark();
  await idleAfter(PAUSE_MS);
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
  const run = async (load: () => unknown) => {
    await waitUntilIdle(scene);
    await load();
  };
  try {
    await run(() => registry.load(solutionWordsOf(steps.slice(0, 1))));
    await run(() => waitForFirstInput(scene));
    for (const names of familiesToPrefetch(solutionWordsOf(steps))) await run(() => registry.load(names));
    await run(() => matchMedia(FULL_TERMINAL_MEDIA).matches && import('./terminal/xterm-screen.ts'));
    await run(() => import('./terminal/PlainEditor.tsx'));
    await run(() => import('./browser-view/index.ts'));
  } catch {
    // Anything still missing is downloaded on first use, and a failure is reported then.
  }
}
