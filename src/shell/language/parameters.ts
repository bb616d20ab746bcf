/** The string operations of `${NAME…}`, applied after their operands are expanded. */
import { COST, chargeWork, limitedText } from '../limits.ts';
import { ExpansionFault } from './faults.ts';
import { type Field, patternOf } from './fields.ts';
import { matchLengths, parseGlob } from './patterns.ts';

/** The value without its matching head or tail; undefined if the pattern does not match there. */
function withoutAffix(value: string, operator: string, pattern: Field): string | undefined {
  chargeWork(value.length * COST.scannedCharacter);
  const isHead = operator.startsWith('#');
  const [glob, chars] = [parseGlob(patternOf(pattern)), [...value]];
  const lengths = isHead ? matchLengths(glob, chars) : matchLengths(glob.toReversed(), chars.toReversed());
  const length = lengths.at(operator.length === 2 ? -1 : 0);
  if (length === undefined) return undefined;
  return (isHead ? chars.slice(length) : chars.slice(0, chars.length - length)).join('');
}

/** Removes the prefix (`#`, `##`) or suffix (`%`, `%%`) that matches the pattern. */
export function stripAffix(value: string, operator: string, pattern: Field): string {
  return withoutAffix(value, operator, pattern) ?? value;
}

/** `/` replaces the first match and `//` every match. `#` or `%` anchors the pattern. */
export function replacePattern(value: string, operator: string, pattern: Field, replacement: string): string {
  const [first, ...rest] = pattern;
  const anchor = first && !first.isQuoted && /^[#%]/.test(first.text) ? first.text.charAt(0) : '';
  const bare = anchor && first ? [{ ...first, text: first.text.slice(1) }, ...rest] : pattern;
  if (anchor !== '') {
    const kept = withoutAffix(value, anchor + anchor, bare);
    if (kept === undefined) return value;
    return anchor === '#' ? replacement + kept : kept + replacement;
  }
  const [glob, chars] = [parseGlob(patternOf(bare)), [...value]];
  if (value === '') return glob.length === 1 && glob[0] === '*' ? replacement : '';
  let result = '';
  for (let at = 0; at < chars.length;) {
    const length = matchLengths(glob, chars, at).at(-1);
    result = limitedText(result + (length ? replacement : chars[at]));
    at += length || 1;
    if (length && operator === '/') return result + chars.slice(at).join('');
  }
  return result;
}

/** Returns the substring for `${NAME:offset:length}`. Negative numbers count from the end. */
export function substring(value: string, offset: number, length: number | undefined): string {
  const start = offset < 0 ? value.length + offset : offset;
  if (start < 0) return '';
  if (length === undefined) return value.slice(start);
  const end = length < 0 ? value.length + length : start + length;
  if (end < start) throw new ExpansionFault(`${length}: substring expression < 0`);
  return value.slice(start, end);
}

/** Converts the first letter or all letters to upper case (`^`, `^^`) or lower case (`,`, `,,`). */
export function changeCase(value: string, operator: string): string {
  const change = (text: string) => (operator.startsWith('^') ? text.toUpperCase() : text.toLowerCase());
  return operator.length === 2 ? change(value) : change(value.slice(0, 1)) + value.slice(1);
}
