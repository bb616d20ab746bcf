/** Matches bash's glob patterns (`*`, `?`, `[…]`) for `case`, `[[ == ]]` and `${x%…}`. Wildcards also match slashes. */
import { COST, chargeWork } from '../limits.ts';
import { type Field, hasPattern, patternOf, textOf } from './fields.ts';

function bracketSource(text: string, at: number): { source: string; end: number } | undefined {
  let end = at + 1;
  if (text[end] === '!' || text[end] === '^') end++;
  if (text[end] === ']') end++;
  while (end < text.length && text[end] !== ']') {
    chargeWork(COST.scannedCharacter);
    const isClass = text.startsWith('[:', end);
    const close = isClass ? text.indexOf(':]', end) : -1;
    end = close > 0 ? close + 2 : end + (text[end] === '\\' ? 2 : 1);
  }
  if (end >= text.length) return undefined;
  const isNegated = text[at + 1] === '!' || text[at + 1] === '^';
  const body = text
    .slice(at + (isNegated ? 2 : 1), end)
    .replace(/\\(.)/gs, '$1')
    .replace(/\[:(\w+):\]/g, (_, name: string) => CLASSES[name] ?? '')
    .replace(/[\\[\]^]/g, (char) => `\\${char}`);
  return { source: `[${isNegated ? '^' : ''}${body}]`, end };
}

const CLASSES: Readonly<Record<string, string>> = {
  alpha: 'A-Za-z',
  digit: '0-9',
  alnum: 'A-Za-z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  space: ' \t\n\r\v\f',
  blank: ' \t',
  xdigit: '0-9A-Fa-f',
  punct: '!-/:-@[-`{-~',
};

/** A parsed glob pattern. Each element is a star or a test for one character. */
export type Glob = readonly ('*' | ((char: string) => boolean))[];

function bracketTest(source: string): (char: string) => boolean {
  try {
    const set = new RegExp(source, 'u');
    return (char) => set.test(char);
  } catch {
    // A range that is out of order matches nothing.
    return () => false;
  }
}

/** Parses a glob pattern. A backslash escapes the next character. */
export function parseGlob(pattern: string): Glob {
  chargeWork(pattern.length * COST.step);
  const glob: Glob[number][] = [];
  for (let at = 0; at < pattern.length; at++) {
    const bracket = pattern[at] === '[' ? bracketSource(pattern, at) : undefined;
    if (bracket) {
      glob.push(bracketTest(bracket.source));
      at = bracket.end;
    } else if (pattern[at] === '?') glob.push(() => true);
    else if (pattern[at] !== '*') {
      if (pattern[at] === '\\' && at + 1 < pattern.length) at++;
      const literal = String.fromCodePoint(pattern.codePointAt(at) ?? 0);
      glob.push((char) => char === literal);
      at += literal.length - 1;
    } else if (glob.at(-1) !== '*') glob.push('*');
  }
  return glob;
}

/** The lengths of all matches that start at `from`, shortest first. Reads each character once, without backtracking. */
export function matchLengths(glob: Glob, chars: readonly string[], from = 0): number[] {
  const lengths: number[] = [];
  let states = new Set([0]);
  for (let at = from; states.size > 0; at++) {
    chargeWork((states.size + 1) * COST.step, 'the pattern needs too many steps');
    const char = chars[at];
    const next = new Set<number>();
    for (const state of states) {
      const element = glob[state];
      if (element === undefined) lengths.push(at - from);
      else if (element === '*') {
        states.add(state + 1);
        next.add(state);
      } else if (char !== undefined && element(char)) next.add(state + 1);
    }
    if (char === undefined) break;
    states = next;
  }
  return lengths;
}

export function matchesGlob(pattern: string, text: string): boolean {
  const chars = [...text];
  return matchLengths(parseGlob(pattern), chars).at(-1) === chars.length;
}

/** Checks whether the whole text matches the pattern in `field`, whose quoted parts are literal. */
export function matches(field: Field, text: string): boolean {
  return hasPattern(field) ? matchesGlob(patternOf(field), text) : textOf(field) === text;
}
