/**
 * Recognises and colours prompts, commands and highlighted output, for both the plain HTML log and the xterm.js
 * terminal.
 */
import type { OutputChunk } from '../../../shell/types.ts';

/** Which part of the output a terminal shows, and which lines it marks. */
export interface OutputOptions {
  readonly highlight?: readonly RegExp[];
  /** The index in `world.output` of the first chunk to show. */
  readonly outputFrom?: number;
}

const PROMPT = /^[\w-]+@[\w.-]+:[~/][^#$]*[#$] /;
/** The time that starts a line of the journal, or of the log of a migration or a replication job. */
const LOG_ENTRY = /^(?:[A-Z][a-z]{2} \d\d|\d{4}-\d\d-\d\d)[ T]\d\d:\d\d:\d\d/;
const SGR = { prompt: '\u001b[32m', command: '\u001b[1;97m', mark: '\u001b[7;34m', reset: '\u001b[0m' };

/** Splits a line into prompt and command. Returns undefined if it does not start with a shell prompt. */
export function splitPrompt(line: string): { readonly prompt: string; readonly command: string } | undefined {
  const prompt = PROMPT.exec(line)?.[0];
  return prompt === undefined ? undefined : { prompt, command: line.slice(prompt.length) };
}

/** Tells for each line whether it is a log entry or `explain` printed it. Such prose may wrap, unlike a table. */
export function proseLines(lines: readonly string[]): readonly boolean[] {
  let command = '';
  return lines.map((line) => {
    command = splitPrompt(line)?.command ?? command;
    return /^\s*explain\b/.test(command) || LOG_ENTRY.test(line);
  });
}

export function isHighlighted(line: string, highlight: readonly RegExp[] = []): boolean {
  return highlight.some((pattern) => line.search(pattern) >= 0) && !PROMPT.test(line);
}

/** A command line with ANSI colours. Other lines are returned unchanged. */
export function colourCommandLine(line: string): string {
  const parts = splitPrompt(line);
  return parts ? SGR.prompt + parts.prompt + SGR.command + parts.command + SGR.reset : line;
}

export function colourChunk({ stream, text }: OutputChunk, highlight: readonly RegExp[] = []): string {
  if (stream === 'prompt') return colourCommandLine(text);
  if (stream === 'echo') return SGR.command + text + SGR.reset;
  if (highlight.length === 0) return text;
  return text.replace(/.+/g, (line) => (isHighlighted(line, highlight) ? SGR.mark + line + SGR.reset : line));
}

/**
 * Returns the index of the first chunk to show when output before `from` is hidden. If the session's last hidden
 * chunk is a prompt, that prompt is included.
 */
export function firstChunk(output: readonly OutputChunk[], session: string, from = 0): number {
  const last = output.slice(0, from).findLastIndex((chunk) => chunk.session === session);
  return output[last]?.stream === 'prompt' ? last : from;
}
