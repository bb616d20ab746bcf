/** Downloads what a lab does not need for its first command, while the learner reads the task. */

import type { Exercise } from '../../course/exercise/exercise.ts';
import { commandsOf } from '../../course/script/script.ts';
import { catalog } from '../../shell/programs/catalog.ts';
import { registry, wordsIn } from '../../shell/programs/registry.ts';
import { savesData } from '../ui/browser/saves-data.ts';
import { FULL_TERMINAL_MEDIA } from './terminal/useScreenChoice.ts';

/** Leaves the network to a command that was just entered. Safari has no idle callback, so it is the only pause there. */
const PAUSE_MS = 300;

async function idle(): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  if ('requestIdleCallback' in window) await new Promise((resolve) => requestIdleCallback(resolve));
}

/** One part at a time, so that no task is long. The programs of the solution come first. */
export async function loadWhenIdle({ steps }: Exercise): Promise<void> {
  if (savesData()) return;
  const commands = steps.flatMap(({ solution }) => commandsOf(solution));
  const parts = [
    () => registry.load(commands.flatMap(({ text }) => wordsIn(text))),
    () => matchMedia(FULL_TERMINAL_MEDIA).matches && import('./terminal/xterm-screen.ts'),
    ...Object.values(catalog).map(
      ({ names }) =>
        () =>
          registry.load(wordsIn(names)),
    ),
    () => import('./terminal/PlainEditor.tsx'),
    () => import('./browser-view/index.ts'),
  ];
  try {
    for (const load of parts) {
      await idle();
      await load();
    }
  } catch {
    // What is missing is downloaded when it is used, and a failure is reported then.
  }
}
