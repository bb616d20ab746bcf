/**
 * Selects and matches the output line that a recorded demo step highlights. The line is stored as text, never as a
 * pattern.
 */
import type { OutputChunk } from '#shell/types.ts';

export const HIGHLIGHT_LENGTH_MAX = 200;

/** Normalises a line for storage. Runs of spaces are collapsed, because columns may shift when other lines change. */
const storedLine = (line: string) => line.trim().replace(/\s+/g, ' ').slice(0, HIGHLIGHT_LENGTH_MAX);

/** Returns the distinct lines of a session's output that can be highlighted. */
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

/** A version such as `9.2.11/f6997e698c7933ea` or `7.0.14-14-pve`, but no part of an IP address. */
const VERSION = /(?<![\d.])\d+\.\d+\.\d+(?![\d.])(?:-\d+)?(?:-pve\d*|\/[\da-f]{16})?/;

/**
 * Builds a pattern that matches a stored line in full, or only its beginning if it was truncated. Versions may differ,
 * because a deck outlives the release that it was recorded on.
 */
export function highlightPattern(line: string): RegExp {
  const literal = line
    .split(VERSION)
    .map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(/\s+/g, '\\s+'))
    .join(VERSION.source);
  return new RegExp(`^\\s*${literal}${line.length < HIGHLIGHT_LENGTH_MAX ? '\\s*$' : ''}`);
}
