/** The echo of editing keys in the full terminal, whose input element is always empty and so gives none of its own. */
import type { ShownLine } from './edit-line.ts';

/** Text of the line, or the key of a phrase for what cannot be pronounced. */
export type Echo = { readonly text: string } | 'space' | 'lineEnd';

const echoOf = (text: string): Echo => (text === '' ? 'lineEnd' : text.trim() === '' ? 'space' : { text });

/** What `long` has at a position that `short` lacks; undefined if they differ in another way. */
function extraAt(long: string, short: string, at: number): string | undefined {
  const end = at + long.length - short.length;
  return end > at && long.slice(0, at) + long.slice(end) === short ? long.slice(at, end) : undefined;
}

/**
 * Returns the character or word that the cursor has reached, the deleted text, or a recalled or completed line. Screen
 * readers speak typed characters themselves.
 */
export function editEcho(before: ShownLine, now: ShownLine, key: string): Echo | undefined {
  if (key === 'Enter') return undefined;
  if (before.text === now.text) {
    const distance = Math.abs(now.cursor - before.cursor);
    const reached = (distance > 1 ? /^(\S+|.)/u : /^./u).exec(now.text.slice(now.cursor));
    return distance === 0 ? undefined : echoOf(reached?.[0] ?? '');
  }
  if (['ArrowUp', 'ArrowDown', 'Tab'].includes(key)) return echoOf(now.text);
  if (extraAt(now.text, before.text, before.cursor)?.length === 1) return undefined;
  return echoOf(extraAt(before.text, now.text, now.cursor) ?? now.text);
}
