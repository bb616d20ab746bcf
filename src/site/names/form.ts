/** Holds what the reader has typed, and shows it in the fields and placeholders of the page. */
import { markOf, type OwnNames, shellWords, wordFor } from '../../course/how-to/fill-command.ts';
import { isGuestWord, type NameRules } from '../../course/how-to/names.ts';
import { guestTypeIn, ownerTypeIn, type Reading, readNames } from '../../course/how-to/read-names.ts';
import { toLang } from '../../i18n/language.ts';
import { readSessionStorage, writeSessionStorage } from '../../widgets/ui/browser/web-storage.ts';
import { inRootLanguage } from '../../widgets/ui/frame/page-path.ts';
import { guideTexts } from '../how-to/texts.ts';

export type Control = HTMLInputElement | HTMLSelectElement;

export const CONTROLS = '.name-field .input';
export const text = guideTexts(toLang(document.documentElement.lang));

export const all = <Found extends HTMLElement>(selector: string, root: ParentNode = document): Found[] => [
  ...root.querySelectorAll<Found>(selector),
];

/** The field that decides a placeholder. */
export const fieldNameOf = (name = ''): string => (isGuestWord(name) ? 'type' : name);

export const labelOf = (name = ''): string =>
  document.querySelector(`label[for="name-${fieldNameOf(name)}"]`)?.textContent ?? name;

export function announce(message: string): void {
  document.querySelector('.names-status')?.replaceChildren(message);
}

function showWord(slot: HTMLElement, word: string | undefined): void {
  slot.textContent = word ?? markOf(slot.dataset.name ?? '');
  slot.toggleAttribute('data-open', word === undefined);
}

export class NameForm implements OwnNames {
  /** Per page, because the same name can have another role in the next guide. */
  readonly #key = `quorate-kept ${inRootLanguage(location.pathname)} names`;
  readonly #rules: NameRules;
  #typed: Record<string, string> = {};
  #readings: ReadonlyMap<string, Reading> = new Map();

  constructor(rules: NameRules) {
    this.#rules = rules;
  }

  get type(): OwnNames['type'] {
    return this.#typed.type === 'ct' ? 'ct' : 'vm';
  }

  valueFor(name: string): string | undefined {
    return this.#readings.get(name)?.value;
  }

  /** Commands show a VM's words until the type is chosen, but they are not copied. */
  isMissing(name: string): boolean {
    return isGuestWord(name) ? !this.#typed.type : this.valueFor(name) === undefined;
  }

  /** Empty if the field is valid or empty. */
  issueOf(name: string): string {
    const { problem, other } = this.#readings.get(name) ?? {};
    return problem ? text(`invalid.${problem}`, { other: labelOf(other) }) : '';
  }

  /** Loads the saved names. What was typed before the script arrived takes precedence. */
  restore(): void {
    const early = all<Control>(CONTROLS).filter(({ value }) => value !== '');
    this.#typed = Object.fromEntries(new URLSearchParams(readSessionStorage(this.#key) ?? ''));
    for (const control of early) this.#take(control);
    this.#update();
    this.showIssues();
  }

  enter(control: Control): void {
    this.#take(control);
    this.#update();
  }

  clear(): void {
    this.#typed = {};
    this.#update();
  }

  showIssues(controls: readonly Control[] = all<Control>(CONTROLS)): void {
    for (const control of controls) {
      const issue = this.issueOf(control.name);
      control.setAttribute('aria-invalid', String(issue !== ''));
      document.getElementById(`${control.id}-issue`)?.replaceChildren(issue);
    }
  }

  #take({ name, value }: Control): void {
    this.#typed[name] = value;
    const { kind, ofGuest } = this.#rules[name] ?? {};
    const type = kind === 'guest' ? guestTypeIn(value) : ofGuest && ownerTypeIn(value);
    if (type && document.getElementById('name-type')) this.#typed.type = type;
  }

  #update(): void {
    this.#readings = readNames(this.#rules, this.#typed);
    writeSessionStorage(this.#key, String(new URLSearchParams(this.#typed)) || undefined);
    const controls = all<Control>(CONTROLS);
    for (const control of controls) {
      const value = this.#typed[control.name] ?? '';
      if (control.value !== value) control.value = value;
    }
    this.showIssues(controls.filter(({ name }) => !this.issueOf(name)));
    this.#fillPlaceholders();
  }

  #fillPlaceholders(): void {
    for (const slot of all('var[data-name]:not([data-template] *)'))
      showWord(slot, wordFor(slot.dataset.name ?? '', this));
    for (const command of all('[data-template]')) {
      const words = shellWords(command.dataset.template ?? '', this);
      for (const [index, slot] of all('var', command).entries()) showWord(slot, words[index]);
    }
    for (const part of all('[data-vm-only], [data-if~="!container"]')) part.hidden = this.type === 'ct';
  }
}
