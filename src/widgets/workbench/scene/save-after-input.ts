import { SAVE_EVENT } from '../../ui/frame/unsaved.ts';
import { onLearnerInput } from './inputs.ts';
import type { ClusterScene } from './page-scenes.ts';

const DELAY_MS = 1000;

/** Saves shortly after each input, and once more before the page exports or closes. Returns a function that stops it. */
export function saveAfterInput(scene: ClusterScene, save: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const saveNow = () => {
    clearTimeout(timer);
    save();
  };
  const stop = onLearnerInput(scene, () => {
    clearTimeout(timer);
    timer = setTimeout(save, DELAY_MS);
    // Not before the first input: a run that was only opened is no unsaved work.
    addEventListener(SAVE_EVENT, saveNow);
  });
  return () => {
    stop();
    clearTimeout(timer);
    removeEventListener(SAVE_EVENT, saveNow);
  };
}
