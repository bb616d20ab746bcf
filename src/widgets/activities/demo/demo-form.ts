/** Whether the demo clicks or types. It remembers its own choice, apart from that of the labs. */
import { remember, remembered } from '../../ui/browser/browser-memory.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import type { InputMode } from '../../workbench/input-mode.ts';

const KEY = 'quorate-demo-form';

const toForm = (text: string | null | undefined): InputMode => (text === 'click' ? 'click' : 'type');

/** The form that a link was made in, or without a link the one that was last chosen. */
export function initialForm(linked?: Fields): InputMode {
  return toForm(linked ? linked.form : remembered(KEY));
}

export function rememberForm(form: InputMode): void {
  remember(KEY, form);
}
