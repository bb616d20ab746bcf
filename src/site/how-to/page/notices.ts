/** Tells the reader what is stored: entries from before, a save that has failed, and changes from another tab. */
import { itemsOf } from '../../../course/how-to/incident.ts';
import { all, setText, showAll } from '../../names/dom.ts';
import { labelOf, text } from '../../names/draw.ts';
import type { NameForm } from '../../names/form.ts';
import { partAt, titleOf } from './draw.ts';

/** An entry in the words of the page. */
function lineOf(key: string, value: string): string {
  const part = partAt(key);
  if (!part) return key === 'type' ? '' : `${labelOf(key)}: ${value}`;
  if (part.matches('.guide-step')) return text('ticked', { title: titleOf(part) });
  return all('[data-said]', part).find(({ dataset }) => dataset.said === value)?.textContent ?? '';
}

let undo: (() => void) | undefined;

/** Shows a message that stays in view wherever the reader is on the page. An empty one hides it. */
export function showAlert(message: string, ownUndo?: () => void): void {
  undo = ownUndo;
  showAll('.guide-close', message !== '');
  showAll('.guide-undo', undo !== undefined);
  setText(all('.guide-alert > p')[0], message);
}

export function closeAlert(isUndone: boolean): void {
  const action = isUndone ? undo : undefined;
  showAlert('');
  action?.();
}

/** A later visit never uses earlier answers silently. Call this when the reader arrives or has chosen. */
export function drawEarlier(form: NameForm): void {
  const { values, setAside } = form.view;
  const aside = Object.entries(setAside);
  const hasOwn = itemsOf(form.setup).some(({ key }) => values[key] && !form.isCarried(key));
  showAll('.guide-earlier', hasOwn || aside.length > 0);
  showAll('.guide-continue', aside.length > 0);
  showAll('.guide-earlier .guide-next', aside.length === 0);
  const time = new Date(Math.max(0, ...aside.map(([, { usedAt }]) => usedAt))).toLocaleString(
    document.documentElement.lang,
    { dateStyle: 'medium', timeStyle: 'short' },
  );
  const lines = aside.map(([key, { value }]) => lineOf(key, value).replace(/\.$/, '')).filter(Boolean);
  setText(all('.guide-earlier > p')[0], aside.length > 0 ? text('earlier.old', { time }) : text('earlier'));
  setText(all('.guide-earlier > small')[0], lines.join(' · '));
}

export function watchStorage(form: NameForm): void {
  const { store, setup } = form;
  const refusal = text(setup.keeps === 'plan' ? 'plan.refused' : 'unsaved');
  let wasUnsaved = false;
  form.subscribe(() => {
    if (store.isUnsaved !== wasUnsaved) showAlert(store.isUnsaved ? refusal : '');
    wasUnsaved = store.isUnsaved;
    for (const box of all<HTMLInputElement>('.plan-remember')) box.checked = store.isOnDevice;
  });
  store.onChangeElsewhere(() => {
    const [before, wasOnDevice, restore] = [form.view.values, store.isOnDevice, form.prepareUndo()];
    form.reload();
    const isReplaced = Object.entries(before).some(
      ([key, value]) => form.view.values[key] !== value && !form.view.askedAgain.includes(key),
    );
    // Typing in the other tab arrives key by key, and the first one has the entries to bring back.
    const isContinued = all('.guide-alert > p')[0]?.textContent === text('elsewhere');
    if (wasOnDevice && !store.isOnDevice) showAlert(text('plan.dropped'));
    else if (isReplaced && !isContinued) showAlert(text('elsewhere'), restore);
  });
  for (const box of all<HTMLInputElement>('.plan-remember'))
    box.addEventListener('change', () => {
      const isWanted = box.checked;
      form.reload();
      if (isWanted && store.hasRival && !confirm(text('plan.replace'))) return;
      form.remember(isWanted);
    });
}
