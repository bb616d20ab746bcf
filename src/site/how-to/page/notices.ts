/** Tells the reader what is stored: entries from before or for another subject, a failed save, and changes from another tab. */
import { UNKNOWN_TIME } from '#course/how-to/incident.ts';
import { itemsOf } from '#course/how-to/outline.ts';
import { all, setText, showAll } from '../entries/dom.ts';
import { labelOf, text } from '../entries/draw.ts';
import type { NameForm } from '../entries/form.ts';
import { partAt, titleOf } from './draw.ts';

/** An entry in the words of the page. */
function lineOf(key: string, value: string): string {
  const part = partAt(key);
  if (!part) return key === 'type' ? '' : `${labelOf(key)}: ${value}`;
  if (part.matches('.guide-step')) return text('ticked', { title: titleOf(part) });
  return all('[data-said]', part).find(({ dataset }) => dataset.said === value)?.textContent ?? '';
}

let undo: (() => void) | undefined;

/** Shows a message that stays in view wherever the reader is on the page. An empty one hides it. It can lead to a name's `field`. */
export function showAlert(message: string, ownUndo?: () => void, field?: string): void {
  undo = ownUndo;
  showAll('.guide-close', message !== '');
  showAll('.guide-undo', undo !== undefined);
  showAll('.guide-to-field', field !== undefined);
  const [button] = all<HTMLButtonElement>('.guide-to-field');
  if (button && field) {
    button.value = field;
    setText(button, text('outdated.goTo', { name: labelOf(field) }));
  }
  setText(all('.guide-alert > p')[0], message);
}

export function closeAlert(isUndone: boolean): void {
  const action = isUndone ? undo : undefined;
  showAlert('');
  action?.();
}

function earlierText(usedAt: number): string {
  if (usedAt === UNKNOWN_TIME) return text('earlier.undated');
  const format = { dateStyle: 'medium', timeStyle: 'short' } as const;
  return text('earlier.old', {
    time: new Date(usedAt).toLocaleString(document.documentElement.lang, format),
  });
}

/** A later visit never uses earlier answers silently. Call this when the reader arrives or has chosen. */
export function drawEarlier(form: NameForm): void {
  const { values, setAside, reopened } = form.view;
  const aside = Object.entries(setAside);
  const hasOwn = itemsOf(form.setup).some(({ key }) => values[key] && !form.isCarried(key));
  showAll('.guide-earlier', hasOwn || aside.length > 0 || reopened.length > 0);
  showAll('.guide-continue', aside.length > 0);
  showAll('.guide-earlier .guide-next', aside.length === 0);
  const lastUsedAt = Math.max(...aside.map(([, { usedAt }]) => usedAt));
  const lines = aside.map(([key, { value }]) => lineOf(key, value).replace(/\.$/, '')).filter(Boolean);
  const current = text(reopened.length > 0 ? 'reopened' : 'earlier');
  setText(all('.guide-earlier > p')[0], aside.length > 0 ? earlierText(lastUsedAt) : current);
  setText(all('.guide-earlier > small')[0], lines.join(' · '));
}

const alertText = (): string => all('.guide-alert > p')[0]?.textContent ?? '';

/** Says which name has changed, and which entries were made for its former value. */
function outdatedText(form: NameForm, names: readonly string[]): string {
  const changes = names.map((name) => {
    const { other, former = '' } = form.readings.get(name) ?? {};
    return text(other ? 'outdated.changed' : 'outdated.elsewhere', { other: labelOf(other), former });
  });
  const labels = names.map((name) => labelOf(name)).join(', ');
  return [...new Set(changes), text('outdated', { names: labels })].join(' ');
}

/** The probes that a new name reopens, and the names that it outdates, are often far from its field. */
function watchSubject(form: NameForm): void {
  const outdated = () => Object.keys(form.setup.rules).filter((name) => form.isOutdated(name));
  let [before, namesBefore, shown] = [form.view.reopened.length, outdated().length, ''];
  form.subscribe(() => {
    const [count, names] = [form.view.reopened.length, outdated()];
    const isNews = count > before || names.length > namesBefore;
    if (alertText() ? alertText() === shown : isNews) {
      const sentences = [names.length > 0 && outdatedText(form, names), count > 0 && text('reopened')];
      shown = sentences.filter(Boolean).join(' ');
      showAlert(shown, undefined, names[0]);
    }
    if (count > before || (count === 0 && before > 0)) drawEarlier(form);
    [before, namesBefore] = [count, names.length];
  });
}

function watchErasures(form: NameForm): void {
  let shown: NameForm['erasure'];
  form.subscribe(() => {
    const { erasure } = form;
    if (erasure && erasure !== shown) showAlert(text(erasure.kind), () => form.undo());
    shown = erasure;
  });
}

export function watchStorage(form: NameForm): void {
  watchSubject(form);
  watchErasures(form);
  const { store, setup } = form;
  const refusal = text(setup.mode === 'plan' ? 'plan.refused' : 'unsaved');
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
    const isContinued = alertText() === text('elsewhere');
    if (wasOnDevice && !store.isOnDevice) showAlert(text('plan.dropped'));
    else if (isReplaced && !isContinued) showAlert(text('elsewhere'), restore);
  });
  for (const box of all<HTMLInputElement>('.plan-remember'))
    box.addEventListener('change', () => {
      const isWanted = box.checked;
      form.reload();
      if (isWanted && store.hasConflictingPlan && !confirm(text('plan.replace'))) return;
      form.remember(isWanted);
    });
}
