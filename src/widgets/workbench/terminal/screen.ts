/** Renders a session's output as plain text, interpreting control characters and a few escape sequences. */
import type { OutputChunk } from '#shell/types.ts';

/** The finished lines and the cursor's line (a prompt, a question, or empty). */
export interface Screen {
  readonly lines: readonly string[];
  readonly last: string;
  /** The cursor's column in the last line. */
  readonly column: number;
  /** Whether a full-screen program is using the alternate screen. Output is ignored meanwhile. */
  readonly isCovered: boolean;
}

export const EMPTY_SCREEN: Screen = { lines: [], last: '', column: 0, isCovered: false };

const ESC = '\u001b';
const BEL = '\u0007';
/** A CSI sequence with its parameters and final letter. */
const CSI = `${ESC}\\[([0-9;?]*)([@-~])`;
/** An OSC sequence (window titles) up to its end. */
const OSC = `${ESC}\\][^\\p{Cc}]*(?:${BEL}|${ESC}\\\\)`;
const TOKEN = new RegExp(`${CSI}|${OSC}|${ESC}[0-z]|\\p{Cc}|\\P{Cc}+`, 'gu');
const TAB_STOP = 8;

interface Cursor {
  lines: string[];
  line: string;
  column: number;
  isCovered: boolean;
}

const ALTERNATE_SCREEN = '?1049';

function writeAtCursor(at: Cursor, text: string): void {
  at.line = at.line.padEnd(at.column).slice(0, at.column) + text + at.line.slice(at.column + text.length);
  at.column += text.length;
}

function applySequence(at: Cursor, parameter: string, final: string): void {
  if (final === 'J' && (parameter === '2' || parameter === '3')) {
    at.lines = [];
    at.line = '';
    at.column = 0;
  } else if (final === 'K') {
    at.line = at.line.slice(0, at.column);
  } else if (final === 'H') {
    at.column = 0;
  } else if (final === 'G') {
    at.column = Math.max(0, Number(parameter || '1') - 1);
  }
}

function applyToken(
  at: Cursor,
  token: string,
  parameter: string | undefined,
  final: string | undefined,
): void {
  if (parameter === ALTERNATE_SCREEN) at.isCovered = final === 'h';
  else if (at.isCovered) return;
  else if (final !== undefined) applySequence(at, parameter ?? '', final);
  else if (token === '\n') {
    at.lines.push(at.line);
    at.line = '';
    at.column = 0;
  } else if (token === '\r') at.column = 0;
  else if (token === '\b') at.column = Math.max(0, at.column - 1);
  else if (token === '\t') writeAtCursor(at, ' '.repeat(TAB_STOP - (at.column % TAB_STOP)));
  else if (!/^\p{Cc}/u.test(token)) writeAtCursor(at, token);
}

/** Returns the screen after writing more text. */
export function writeToScreen(screen: Screen, text: string): Screen {
  const { last, column, isCovered } = screen;
  const at: Cursor = { lines: [...screen.lines], line: last, column, isCovered };
  for (const match of text.matchAll(TOKEN)) applyToken(at, match[0], match[1], match[2]);
  return { lines: at.lines, last: at.line, column: at.column, isCovered: at.isCovered };
}

/**
 * The most output to draw, which is more than a terminal's scrollback holds. A run opened from a link can contain a
 * hundred times as much, which would block the page.
 */
const DRAWN_CHARACTERS_MAX = 600_000;

const LOGIN_BANNER = /^Linux .+\n\nThe programs included with the Debian .+ applicable law\.\n$/s;

/** A session's chunks from index `from` on, without the oldest lines if they are too many to draw. */
export function chunksToDraw(
  output: readonly OutputChunk[],
  session: string,
  from: number,
  hidesBanner = false,
): OutputChunk[] {
  const chunks: OutputChunk[] = [];
  let remaining = DRAWN_CHARACTERS_MAX;
  for (let at = output.length - 1; at >= from; at--) {
    const chunk = output[at];
    if (chunk?.session !== session || (hidesBanner && LOGIN_BANNER.test(chunk.text))) continue;
    if (chunk.text.length > remaining) {
      const tail = chunk.text.slice(chunk.text.length - remaining);
      // Drop the partial first line, unless it is very long.
      chunks.push({ ...chunk, text: tail.replace(/^.{0,1000}\n/, '') });
      break;
    }
    chunks.push(chunk);
    remaining -= chunk.text.length;
  }
  return chunks.reverse();
}

/** Renders a session's complete output. */
export function screenOf(output: readonly OutputChunk[], session: string): Screen {
  const text = output
    .filter((chunk) => chunk.session === session)
    .map((chunk) => chunk.text)
    .join('');
  return writeToScreen(EMPTY_SCREEN, text);
}
