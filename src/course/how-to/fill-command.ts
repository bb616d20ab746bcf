/** Puts a reader's names into a command, each quoted for its place in the shell. */
import { GUEST_WORDS, type GuestType, isGuestWord } from './names.ts';
import { isIpv6 } from './subnets.ts';

/** `${name}` is a shell variable, and `{3}` is part of a regular expression. */
export const PLACEHOLDER = /(?<!\$)\{([a-z]\w*)\}/g;

export const placeholdersIn = (template: string): readonly string[] =>
  [...template.matchAll(PLACEHOLDER)].map(([, name = '']) => name);

/** Stands for a missing name. Unlike `<NAME>` or `$NAME`, it is an ordinary word to bash, and no valid name of anything. */
export const markOf = (name: string): string =>
  `{${name.replace(/(?<=[a-z])(?=[A-Z])/g, '_').toUpperCase()}}`;

export interface OwnNames {
  readonly type: GuestType;
  readonly valueFor: (name: string) => string | undefined;
}

export const NO_NAMES: OwnNames = { type: 'vm', valueFor: () => undefined };

export const wordFor = (name: string, own: OwnNames): string | undefined =>
  isGuestWord(name) ? GUEST_WORDS[own.type][name] : own.valueFor(name);

/** The quote that is open at the end of `code`, or an empty string. Quoting starts afresh inside `$(…)`. */
function openQuote(code: string): string {
  const open: string[] = [];
  for (let at = 0; at < code.length; at++) {
    const [char, closer] = [code.charAt(at), open.at(-1)];
    if (char === closer) open.pop();
    else if (closer === "'") continue;
    else if (char === '\\') at++;
    else if (char === '(' && (closer !== '"' || code[at - 1] === '$')) open.push(')');
    else if (closer !== '"' && `'"`.includes(char)) open.push(char);
  }
  return open.at(-1)?.replace(')', '') ?? '';
}

function quote(value: string, open: string): string {
  if (/^[\w@%+=:,./-]+$/.test(value)) return value;
  const escaped = value.replaceAll("'", "'\\''");
  // Double quotes are closed first, because nothing inside them keeps an interactive bash from expanding `!`.
  return open === "'" ? escaped : `${open}'${escaped}'${open}`;
}

/** An IPv6 address needs brackets in a URL, and before the colon of a path or port, as in `scp`. */
function withBrackets(word: string | undefined, before: string, after: string): string | undefined {
  const isHost = after.startsWith(':') || /:\/\/(\S+@)?$/.test(before);
  return word && isHost && isIpv6(word) ? `[${word}]` : word;
}

/**
 * Returns the text for each placeholder in turn, or undefined where it stays open. Those between quotes are filled
 * only together: pasted by hand, a half-filled `sed 's/{old}/{new}/'` would write the other's mark into the file.
 */
export function shellWords(template: string, own: OwnNames): readonly (string | undefined)[] {
  const slots = [...template.matchAll(PLACEHOLDER)].map(({ 0: slot, 1: name = '', index }) => ({
    name,
    word: withBrackets(wordFor(name, own), template.slice(0, index), template.slice(index + slot.length)),
    open: openQuote(template.slice(0, index)),
  }));
  const hasQuotedGap = slots.some(({ word, open }) => open && word === undefined);
  return slots.map(({ name, word, open }) => {
    if (word === undefined || isGuestWord(name)) return word;
    return open && hasQuotedGap ? undefined : quote(word, open);
  });
}

export function fillCommand(template: string, own: OwnNames): string {
  const words = [...shellWords(template, own)];
  return template.replace(PLACEHOLDER, (_, name: string) => words.shift() ?? markOf(name));
}
