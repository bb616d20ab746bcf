/** Whether the learner works by clicking or by typing. The browser remembers it for all exercises. */
import { type Signal, signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { INPUT_MODE_KEY } from '../ui/browser/storage-keys.ts';
import { readStorage, writeStorage } from '../ui/browser/web-storage.ts';
import type { ClusterScene } from './scene/page-scenes.ts';
import { prerenderedScenes } from './scene/prerendered.ts';

export const INPUT_MODES = ['click', 'type'] as const;
export type InputMode = (typeof INPUT_MODES)[number];

/** The build loads this module too, and Node warns about any use of its own `localStorage`. */
const isClickStored = typeof window !== 'undefined' && readStorage(INPUT_MODE_KEY) === 'click';

/** The learner's current input mode. A component that is in the HTML must use `useInputMode` instead. */
export const inputMode: Signal<InputMode> = signal(isClickStored ? 'click' : 'type');

/** Returns the input mode, but during hydration the one that the HTML was rendered in. */
export function useInputMode(scene: ClusterScene): InputMode {
  const [mode, setMode] = useState(prerenderedScenes.has(scene) ? inputMode.peek() : 'type');
  useEffect(() => inputMode.subscribe(setMode), []);
  return mode;
}

/** Sets and saves the input mode, unless the learner already has a saved preference. */
export function suggestInputMode(mode: InputMode): void {
  if (!readStorage(INPUT_MODE_KEY)) chooseInputMode(mode);
}

export function chooseInputMode(mode: InputMode): void {
  inputMode.value = mode;
  writeStorage(INPUT_MODE_KEY, mode);
}
