import type { Completion } from '../../types.ts';

/** Turns complete words into tab completions. The line editor filters them by the typed prefix. */
export function wholeWords(choices: readonly string[]): readonly Completion[] {
  return choices.map((text) => ({ text, isFinal: true }));
}
