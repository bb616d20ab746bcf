/** The highlighted line of a recorded step: stored as text, never as a pattern. */
import type { OutputChunk } from '../../shell/types.ts';

export const HIGHLIGHT_LENGTH_MAX = 200;

/** A line as it is stored: columns may shift when other lines change, so runs of spaces count as one. */
const storedLine = (line: string) => line.trim().replace(/\s+/g, ' ').slice(0, HIGHLIGHT_LENGTH_MAX);

/** The lines that a terminal can mark in a session's output, without repeats. */
export function markableLines(
  output: readonly OutputChunk[],
  session: string | undefined,
): readonly string[] {
  const lines = output
    .filter((chunk) => chunk.session === session && (chunk.stream === 'stdout' || chunk.stream === 'stderr'))
    .flatMap(({ text }) => text.split(/\r?\n/).slice(0, -1))
    .map(storedLine)
    .filter((line) => line !== '' && !/\p{Cc}/u.test(line));
  return [...new Set(lines)];
}

/** Matches the whole line, or its beginning if it was too long to store. */
export function highlightPattern(line: string): RegExp {
  const literal = line.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(/\s+/g, '\\s+');
  return new RegExp(`^\\s*${literal}${line.length < HIGHLIGHT_LENGTH_MAX ? '\\s*$' : ''}`);
}
