/** Maps a key press to the next line state and a side effect, for any kind of terminal. */
import type { CompletionResult } from './completion.ts';
import { editFor } from './edits.ts';
import { browse, endSearch, searchFor, searchOlder } from './history.ts';
import type { Key } from './key.ts';
import { EMPTY_LINE, insert, type Line, withText } from './line.ts';

/** An action for the terminal besides updating the line. */
export type Effect =
  | { readonly kind: 'none' | 'interrupt' | 'end' | 'clear' | 'suspend' }
  /** Enter submits the line. */
  | { readonly kind: 'line'; readonly text: string }
  /** Tab found several words: show them. */
  | { readonly kind: 'candidates'; readonly words: readonly string[] }
  /** Ctrl-R: the current search query. */
  | { readonly kind: 'search'; readonly query: string };

/** The history and completion of the session being edited. */
export interface LineEditorContext {
  readonly history: readonly string[];
  complete(text: string, cursor: number): CompletionResult;
}

export interface KeyResult {
  readonly line: Line;
  readonly effect: Effect;
}

const NONE: Effect = { kind: 'none' };

function applyCompletion(line: Line, context: LineEditorContext): KeyResult {
  const { start, candidates, insertion } = context.complete(line.text, line.cursor);
  if (candidates.length === 0) return { line, effect: NONE };
  const typed = line.text.slice(start, line.cursor);
  const head = line.text.slice(0, start) + insertion;
  const next = withText(line, head + line.text.slice(line.cursor), head.length);
  const isListed = candidates.length > 1 && insertion === typed;
  const words = candidates.map((candidate) => candidate.label);
  return { line: next, effect: isListed ? { kind: 'candidates', words } : NONE };
}

/** Handles a key during Ctrl-R. Returns undefined if the key ends the search and must be handled normally. */
function pressInSearch(line: Line, key: Key, context: LineEditorContext): KeyResult | undefined {
  const { search } = line;
  if (!search) return undefined;
  const go = (next: Line): KeyResult => ({
    line: next,
    effect: { kind: 'search', query: next.search?.query ?? '' },
  });
  if (key.ctrl && key.name === 'r') return go(searchOlder(line, context.history));
  if (key.ctrl && (key.name === 'g' || key.name === 'c'))
    return { line: endSearch(line, false), effect: NONE };
  if (key.name === 'Escape') return { line: endSearch(line, true), effect: NONE };
  if (key.name === 'Backspace' || (key.ctrl && key.name === 'h')) {
    return go(searchFor(line, context.history, search.query.slice(0, -1)));
  }
  const isText = !key.ctrl && !key.alt && [...key.name].length === 1;
  return isText ? go(searchFor(line, context.history, search.query + key.name)) : undefined;
}

/** Inserts typed or pasted text, without newlines, into the search query or else the line. */
export function typeText(line: Line, text: string, context: LineEditorContext): Line {
  return line.search ? searchFor(line, context.history, line.search.query + text) : insert(line, text);
}

function pressControl(line: Line, name: string, context: LineEditorContext): KeyResult | undefined {
  switch (name) {
    case 'c':
      return {
        line: { ...EMPTY_LINE, ...(line.cut === undefined ? {} : { cut: line.cut }) },
        effect: { kind: 'interrupt' },
      };
    case 'd':
      return line.text === '' ? { line, effect: { kind: 'end' } } : undefined;
    case 'l':
      return { line, effect: { kind: 'clear' } };
    case 'z':
      return { line, effect: { kind: 'suspend' } };
    case 'r':
      return { line: searchOlder(line, context.history), effect: { kind: 'search', query: '' } };
    case 'p':
      return { line: browse(line, context.history, -1), effect: NONE };
    case 'n':
      return { line: browse(line, context.history, 1), effect: NONE };
    case 'j':
    case 'm':
      return submitLine(line);
    case 'i':
      return applyCompletion(line, context);
    default:
      return undefined;
  }
}

function submitLine(line: Line): KeyResult {
  const kept = line.cut === undefined ? {} : { cut: line.cut };
  return { line: { ...EMPTY_LINE, ...kept }, effect: { kind: 'line', text: line.text } };
}

/** Handles a key press. Unbound keys leave the line unchanged. */
export function pressKey(line: Line, key: Key, context: LineEditorContext): KeyResult {
  const searching = pressInSearch(line, key, context);
  if (searching) return searching;
  const own = line.search ? endSearch(line, true) : line;
  const special = key.ctrl ? pressControl(own, key.name, context) : undefined;
  if (special) return special;
  if (key.name === 'Enter') return submitLine(own);
  if (key.name === 'Tab') return applyCompletion(own, context);
  if (key.name === 'ArrowUp') return { line: browse(own, context.history, -1), effect: NONE };
  if (key.name === 'ArrowDown') return { line: browse(own, context.history, 1), effect: NONE };
  const edit = editFor(key);
  if (edit) return { line: edit(own), effect: NONE };
  const isText = !key.ctrl && !key.alt && [...key.name].length === 1;
  return { line: isText ? insert(own, key.name) : own, effect: NONE };
}
