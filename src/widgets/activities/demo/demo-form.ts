/**
 * The demo's input mode: clicking or typing. In a lesson it follows the learner's preference; a talk has its own
 * setting.
 */
import { remember, remembered } from '../../ui/browser/browser-memory.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { type InputMode, inputMode } from '../../workbench/input-mode.ts';

const TALK_KEY = 'quorate-demo-form';

const toForm = (text: string | null | undefined): InputMode => (text === 'click' ? 'click' : 'type');

/** Returns the input mode in the link or, without a link, the learner's preference. */
export function initialForm(linked?: Fields): InputMode {
  return linked ? toForm(linked.form) : inputMode.peek();
}

export function talkForm(): InputMode {
  return toForm(remembered(TALK_KEY));
}

export function rememberTalkForm(form: InputMode): void {
  remember(TALK_KEY, form);
}
