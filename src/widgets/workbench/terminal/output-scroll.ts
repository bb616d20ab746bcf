/** Decides where a terminal scrolls to when the output of the latest command is taller than the screen. */
import { isHighlighted, splitPrompt } from './line-style.ts';

export interface ScreenSize {
  readonly columns: number;
  readonly rows: number;
}

/**
 * Scroll targets for output that is taller than the screen, as indexes into a session's finished lines. `command` is
 * the line of the latest command.
 */
export interface TallOutput {
  readonly command: number;
  /**
   * The line to scroll to the top so that the highlighted lines are visible. Absent if none of them has scrolled out
   * of view.
   */
  readonly highlightTop?: number;
}

/**
 * Finds the scroll targets for the latest command. Returns undefined if the command and its output fit above the
 * prompt.
 */
export function tallOutput(
  lines: readonly string[],
  { columns, rows }: ScreenSize,
  highlight?: readonly RegExp[],
): TallOutput | undefined {
  const height = (from: number, to?: number) =>
    lines.slice(from, to).reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / columns)), 0);
  const command = lines.findLastIndex((line) => splitPrompt(line) !== undefined);
  if (command < 0 || height(command) < rows) return undefined;
  const matches = (line: string, at: number) => at > command && isHighlighted(line, highlight);
  const first = lines.findIndex(matches);
  if (first < 0 || height(first) < rows) return { command };
  const end = lines.findLastIndex(matches) + 1;
  // Show the command too if there is room, or at least one line of context.
  return { command, highlightTop: [command, first - 1].find((top) => height(top, end) < rows) ?? first };
}
