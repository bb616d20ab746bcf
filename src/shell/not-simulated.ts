/** Distinguishes features that are not simulated from input that a real host would reject too. */
import type { Lang } from '#i18n/language.ts';

/** Throw this anywhere in a program or builtin: the shell prints `PROGRAM WHAT: not simulated yet`. */
export class NotSimulated extends Error {}

/** Expands a list of names separated by white space. `-abc` is three options; `pv{s,scan}` is two names. */
export function expandNames(list: string): string[] {
  return (list.match(/\S+/g) ?? []).flatMap((word) => {
    if (/^-[^-{]/.test(word)) return [...word.slice(1)].map((letter) => `-${letter}`);
    const [, before, choices, after] = /^(.*?)\{(.*?)\}(.*)$/.exec(word) ?? [];
    return choices?.split(',').map((choice) => `${before}${choice}${after}`) ?? [word];
  });
}

const expandedLists = new Map<string, readonly string[]>();

/**
 * Checks whether a list in the format of `expandNames` contains a name. A final `*` matches any suffix. Lists are
 * expanded on first use.
 */
export function isListed(list: string, name: string): boolean {
  const entries = expandedLists.get(list) ?? expandNames(list);
  expandedLists.set(list, entries);
  return entries.some((entry) =>
    entry.endsWith('*') ? name.startsWith(entry.slice(0, -1)) : entry === name,
  );
}

/**
 * Rejects an option or name that the real program knows but the simulator lacks. Call it just before reporting the
 * name as unknown.
 * @throws NotSimulated if `list` contains the name
 */
export function rejectIfListed(list: string, word: string): void {
  const name = word.replace(/^(--[^=]+)=.*/s, '$1');
  if (isListed(list, name)) throw new NotSimulated(name);
}

/** The note for an option or setting that is accepted although its effect is not simulated. */
export function ignoredNote(lang: Lang, what: string): string {
  return {
    de: `Quorate: ${what}: nicht simuliert (not simulated), bleibt hier ohne Wirkung\n`,
    en: `Quorate: ${what}: not simulated, has no effect here\n`,
  }[lang];
}

/** The note below a list that is longer on a real host. */
export function partialNote(lang: Lang): string {
  return {
    de: 'Quorate: Auf einem echten Host ist diese Liste länger. Der Rest ist nicht simuliert (not simulated).\n',
    en: 'Quorate: This list is longer on a real host. The rest is not simulated.\n',
  }[lang];
}

/** The note printed after rejecting a name that may be valid: there are too many packages and manual pages to list. */
export function unlistedNote(lang: Lang): string {
  return {
    de: 'Quorate: Falls der Name stimmt: Der Simulator kennt nur eine Auswahl, der Rest ist nicht simuliert (not simulated).\n',
    en: 'Quorate: If the name is right: the simulator has only a selection, and the rest is not simulated.\n',
  }[lang];
}
