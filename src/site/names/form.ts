/** Holds what the reader has typed, and shows it in the fields and placeholders of the page. */
import { markOf, type OwnNames, shellWords, wordFor } from '../../course/how-to/fill-command.ts';
import { fieldNameOf, isGuestWord } from '../../course/how-to/names.ts';
import { guestTypeIn, ownerTypeIn, type Reading, readNames } from '../../course/how-to/read-names.ts';
import { toLang } from '../../i18n/language.ts';
import { inRootLanguage } from '../../widgets/ui/frame/page-path.ts';
import { guideTexts } from '../how-to/texts.ts';
import { Entries } from './entries.ts';
import type { FormSetup } from './fields.ts';

export type Control = HTMLInputElement | HTMLSelectElement;

export const CONTROLS = '.name-field .input';
export const NAMES_CHANGED = 'names-changed';
export const text = guideTexts(toLang(document.documentElement.lang));

export const all = <Found extends HTMLElement>(selector: string, root: ParentNode = document): Found[] => [
  ...root.querySelectorAll<Found>(selector),
];

export const labelOf = (name = ''): string =>
  document.querySelector(`[data-field="${fieldNameOf(name)}"] label`)?.textContent ?? name;

export function announce(message: string): void {
  document.querySelector('.names-status')?.replaceChildren(message);
}

function showWord(slot: HTMLElement, word: string | undefined): void {
  slot.textContent = word ?? slot.dataset.label ?? markOf(slot.dataset.name ?? '');
  slot.toggleAttribute('data-open', word === undefined);
}

export class NameForm implements OwnNames {
  readonly setup: FormSetup;
  readonly entries: Entries;
  #readings: ReadonlyMap<string, Reading> = new Map();

  constructor(setup: FormSetup) {
    this.setup = setup;
    this.entries = new Entries(inRootLanguage(location.pathname), setup.sharedKeys);
  }

  get type(): OwnNames['type'] {
    return this.entries.values.type === 'ct' ? 'ct' : 'vm';
  }

  valueFor(name: string): string | undefined {
    return this.#readings.get(name)?.value;
  }

  /** Commands show a VM's words until the type is chosen, but they are not copied. */
  isMissing(name: string): boolean {
    return isGuestWord(name) ? !this.entries.values.type : this.valueFor(name) === undefined;
  }

  /** Empty if the field is valid or empty. */
  issueOf(name: string): string {
    const { problem, other } = this.#readings.get(name) ?? {};
    return problem ? text(`invalid.${problem}`, { other: labelOf(other) }) : '';
  }

  /** Loads the saved names. What was `typed` before the script arrived takes precedence. */
  restore(typed: readonly Control[] = []): void {
    this.entries.load();
    for (const control of typed) this.#take(control);
    this.#update();
    this.showIssues();
  }

  enter(control: Control): void {
    this.#take(control);
    this.#update();
  }

  keyAt(kind: 'check' | 'step', position: number): string {
    return this.setup.storedKeys?.[kind][position] ?? `${kind}:${position}`;
  }

  /** The reader's answer to a check, or their tick. Empty if there is none. */
  entry(key: string): string {
    const { values, isSetAside } = this.entries;
    return isSetAside ? '' : (values[key] ?? '');
  }

  isCarried(key: string): boolean {
    return this.entries.isFromOtherPage(key);
  }

  /** A new answer replaces those that were set aside. Without one, they count again. */
  answer(key?: string, value = ''): void {
    if (key && this.entries.isSetAside) this.clear('answers');
    if (key) this.entries.set(key, value);
    this.entries.noteAnswer();
    this.#update();
  }

  clear(what: 'all' | 'answers' | 'names' = 'all'): void {
    if (what === 'all') this.entries.clear();
    for (const key of what === 'all' ? [] : Object.keys(this.entries.values))
      if (key in this.setup.rules === (what === 'names')) this.entries.set(key, '');
    if (what === 'answers') this.entries.isSetAside = false;
    this.#update();
  }

  /** Empties all names but these, the ticks and the checks. It keeps the answers to the questions. */
  startOver(names: Readonly<Record<string, string | undefined>>): void {
    for (const key of new Set([...Object.keys(this.setup.rules), ...Object.keys(this.entries.values)]))
      if (!this.setup.questions.some(({ id }) => id === key)) this.entries.set(key, names[key] ?? '');
    this.#update();
  }

  showIssues(controls: readonly Control[] = all<Control>(CONTROLS)): void {
    for (const control of controls) {
      const issue = this.issueOf(control.name);
      control.setAttribute('aria-invalid', String(issue !== ''));
      const note = this.entries.isFromOtherPage(control.name) ? text('names.carried') : '';
      document.getElementById(`${control.id}-issue`)?.replaceChildren(issue || note);
    }
  }

  #take({ name, value }: Control): void {
    this.entries.set(name, value);
    const { kind, ofGuest } = this.setup.rules[name] ?? {};
    const type = kind === 'guest' ? guestTypeIn(value) : ofGuest && ownerTypeIn(value);
    if (type && document.getElementById('name-type')) this.entries.set('type', type);
  }

  #update(): void {
    const { values } = this.entries;
    this.#readings = readNames(this.setup.rules, values);
    const controls = all<Control>(CONTROLS);
    for (const control of controls) {
      const value = values[control.name] ?? '';
      if (control.value !== value) control.value = value;
    }
    this.showIssues(controls.filter(({ name }) => !this.issueOf(name)));
    this.#fillPlaceholders();
    for (const field of all('.name-field')) {
      const value = this.valueFor(field.dataset.field ?? '');
      field.querySelector('.name-value')?.replaceChildren(value ?? '');
    }
    document.dispatchEvent(new Event(NAMES_CHANGED));
  }

  #fillPlaceholders(): void {
    for (const slot of all('var[data-name]:not([data-template] *)'))
      showWord(slot, wordFor(slot.dataset.name ?? '', this));
    for (const command of all('[data-template]')) {
      const words = shellWords(command.dataset.template ?? '', this);
      for (const [index, slot] of all('var', command).entries()) showWord(slot, words[index]);
    }
    for (const part of all('[data-vm-only]')) part.hidden = this.type === 'ct';
  }
}
