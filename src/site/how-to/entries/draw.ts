/** Shows the names that the reader has entered, such as a node's or a pool's, in the page's fields and placeholders. */
import { markOf, shellWords, wordFor } from '#course/how-to/fill-command.ts';
import { fieldNameOf } from '#course/how-to/names.ts';
import { withPrefixLength } from '#course/how-to/read-names.ts';
import { toLang } from '#i18n/language.ts';
import { guideTexts } from '../texts.ts';
import { all, setAttribute, setText, showAll } from './dom.ts';
import type { NameForm } from './form.ts';

export type Control = HTMLInputElement | HTMLSelectElement;

export const CONTROLS = '.name-field .input';
export const text = guideTexts(toLang(document.documentElement.lang));

export const labelOf = (name = ''): string =>
  document.querySelector(`[data-field="${fieldNameOf(name)}"] label`)?.textContent ?? name;

/** The field's validation message. Empty if the field is valid or empty. */
export function issueOf(form: NameForm, name: string): string {
  const { problem, other, former = '' } = form.readings.get(name) ?? {};
  return problem ? text(`invalid.${problem}`, { other: labelOf(other), former }) : '';
}

export function drawIssues(form: NameForm, controls: readonly Control[] = all<Control>(CONTROLS)): void {
  for (const control of controls) {
    const issue = issueOf(form, control.name);
    setAttribute(control, 'aria-invalid', String(issue !== ''));
    const fromOtherGuide = form.isCarried(control.name) ? text('names.carried') : '';
    setText(document.getElementById(`${control.id}-issue`), issue || fromOtherGuide);
    showAll('.name-confirm', form.isOutdated(control.name), control.parentElement ?? undefined);
  }
}

/** Without a word, the placeholder shows its label or a mark such as `{GUEST}`, and gets `data-open` as unfilled. */
function drawPlaceholder(slot: HTMLElement, word: string | undefined): void {
  setText(slot, word ?? slot.dataset.label ?? markOf(slot.dataset.name ?? ''));
  slot.toggleAttribute('data-open', word === undefined);
}

/** Clears the validation messages of valid fields, but adds none about a field's own text, because most names are invalid while half typed. */
export function drawNames(form: NameForm): void {
  const controls = all<Control>(CONTROLS);
  for (const control of controls) {
    const value = form.view.values[control.name] ?? '';
    if (control.value !== value) control.value = value;
  }
  drawIssues(
    form,
    controls.filter(({ name }) => !issueOf(form, name) || form.isOutdated(name)),
  );
  for (const slot of all('var[data-name]:not([data-template] *)')) {
    const { name = '' } = slot.dataset;
    const word = wordFor(name, form);
    const needsLength = word && slot.closest('[data-cidr]');
    drawPlaceholder(slot, needsLength ? withPrefixLength(form.setup.rules, form.view.values, name) : word);
  }
  showAll('.names-undo', form.erasure !== undefined);
  for (const command of all('[data-template]')) {
    const words = shellWords(command.dataset.template ?? '', form);
    for (const [index, slot] of all('var', command).entries()) drawPlaceholder(slot, words[index]);
  }
  showAll('[data-vm-only]', form.type !== 'ct');
  for (const field of all('.name-field'))
    setText(field.querySelector('.name-value'), form.valueFor(field.dataset.field ?? '') ?? '');
}
