/**
 * Recognises and colours prompts, commands and highlighted output, for both the plain HTML log and the xterm.js
 * terminal.
 */
import type { OutputChunk } from '#shell/types.ts';

/** Which part of the output a terminal shows, and which lines it marks. */
export interface OutputOptions {
  readonly highlight?: readonly RegExp[];
  /** The index in `world.output` of the first chunk to show. */
  readonly outputFrom?: number;
  /** Leaves out the kernel version and Debian's licence notice, which each login prints. */
  readonly hidesBanner?: boolean;
}

const PROMPT = /^[\w-]+@[\w.-]+:[~/][^#$]*[#$] /;
const SGR = { prompt: '\u001b[32m', command: '\u001b[1;97m', mark: '\u001b[7;34m', reset: '\u001b[0m' };

/** Splits a line into prompt and command. Returns undefined if it does not start with a shell prompt. */
export function splitPrompt(line: string): { readonly prompt: string; readonly command: string } | undefined {
  const prompt = PROMPT.exec(line)?.[0];
  return prompt === undefined ? undefined : { prompt, command: line.slice(prompt.length) };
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
