/**
 * The demo's input mode: clicking or typing. In a lesson it follows the learner's preference; a talk has its own
 * setting.
 */
import { readStorage, writeStorage } from '../../ui/browser/web-storage.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { type InputMode, inputMode } from '../../workbench/input-mode.ts';

const TALK_KEY = 'quorate-demo-form';

const parseInputMode = (text: string | null | undefined): InputMode => (text === 'click' ? 'click' : 'type');

/** Returns the input mode in the link or, without a link, the learner's preference. */
export function initialInputMode(linked?: Fields): InputMode {
  return linked ? parseInputMode(linked.form) : inputMode.peek();
}

export function talkInputMode(): InputMode {
  return parseInputMode(readStorage(TALK_KEY));
}

export function saveTalkInputMode(form: InputMode): void {
  writeStorage(TALK_KEY, form);
}
