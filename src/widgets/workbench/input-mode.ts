/** Whether the learner works by clicking or by typing. The browser remembers it for all exercises. */
import { type Signal, signal } from '@preact/signals';
import { readStorage, writeStorage } from '../ui/browser/web-storage.ts';

export const INPUT_MODES = ['click', 'type'] as const;
export type InputMode = (typeof INPUT_MODES)[number];

const KEY = 'quorate-input-mode';

/** The learner's current input mode. Read it only after hydration, because the prerendered HTML always uses `type`. */
export const inputMode: Signal<InputMode> = signal(readStorage(KEY) === 'click' ? 'click' : 'type');

/** Sets and saves the input mode, unless the learner already has a saved preference. */
export function suggestInputMode(mode: InputMode): void {
  if (!readStorage(KEY)) chooseInputMode(mode);
}

export function chooseInputMode(mode: InputMode): void {
  inputMode.value = mode;
  writeStorage(KEY, mode);
}
