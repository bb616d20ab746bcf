/** `sed`'s `s` command. */

import { limitedText } from '../../../limits.ts';
import { replaceMatches } from '../../../regex/matches.ts';
import type { Regex } from '../../../regex/types.ts';
import type { SedCommand } from './script.ts';

/** Expands `\1`, `&`, `\U` and similar in a replacement. */
function expandReplacement(template: string, groups: readonly (string | undefined)[]): string {
  let mode = '';
  let once = '';
  let result = '';
  const add = (text: string) => {
    let shown = mode === 'U' ? text.toUpperCase() : mode === 'L' ? text.toLowerCase() : text;
    if (once !== '' && shown !== '') {
      const first = shown.charAt(0);
      shown = (once === 'u' ? first.toUpperCase() : first.toLowerCase()) + shown.slice(1);
      once = '';
    }
    result = limitedText(result + shown);
  };
  for (const [piece, code] of template.matchAll(/\\([\s\S])|&|[^\\&]+|\\/g)) {
    if (piece === '&') add(groups[0] ?? '');
    else if (code === undefined) add(piece);
    else if (/\d/.test(code)) add(groups[Number(code)] ?? '');
    else if ('ULE'.includes(code)) mode = code === 'E' ? '' : code;
    else if ('ul'.includes(code)) once = code;
    else add(code);
  }
  return result;
}

/** Applies an `s` command to the text. Returns undefined if nothing matched. */
export function substitute(text: string, command: SedCommand, pattern: Regex): string | undefined {
  const { replacement = '', flags = '' } = command;
  const wanted = Number(/\d+/.exec(flags)?.[0] ?? 1);
  let count = 0;
  const replace = (groups: readonly string[]) =>
    ++count < wanted ? (groups[0] ?? '') : expandReplacement(replacement, groups);
  const result = replaceMatches(pattern, text, replace, flags.includes('g') ? undefined : wanted);
  return count >= wanted ? result : undefined;
}
