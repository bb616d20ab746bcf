/** Iterates over, replaces and splits at the matches of a regular expression. */
import { limitedText } from '../limits.ts';
import type { Match, Regex } from './types.ts';

/**
 * Yields all non-overlapping matches in order. As in sed and awk, an empty match directly after another match does
 * not count.
 */
export function* allMatches(regex: Regex, text: string): Generator<Match> {
  const find = regex.search(text);
  let previousEnd = -1;
  for (let from = 0; from <= text.length;) {
    const match = find(from);
    if (!match) return;
    if (match.end > previousEnd) yield match;
    previousEnd = match.end;
    const nextWidth = (text.codePointAt(match.end) ?? 0) > 0xffff ? 2 : 1;
    from = match.end + (match.end > match.start ? 0 : nextWidth);
  }
}

/** Replaces the first `limit` matches. */
export function replaceMatches(
  regex: Regex,
  text: string,
  replace: (groups: Match['groups']) => string,
  limit = Number.POSITIVE_INFINITY,
): string {
  let result = '';
  let at = 0;
  let count = 0;
  for (const { start, end, groups } of allMatches(regex, text)) {
    result = limitedText(result + text.slice(at, start) + replace(groups));
    at = end;
    if (++count >= limit) break;
  }
  return result + text.slice(at);
}

export function splitAtMatches(regex: Regex, text: string): string[] {
  const parts: string[] = [];
  let at = 0;
  for (const { start, end } of allMatches(regex, text)) {
    if (start === end) continue;
    parts.push(text.slice(at, start));
    at = end;
  }
  return [...parts, text.slice(at)];
}
