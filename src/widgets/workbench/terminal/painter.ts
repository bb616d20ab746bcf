/** Computes the incremental terminal output that displays a session's text and the line being typed. */
import type { OutputChunk } from '#shell/types.ts';
import { redraw, type ShownLine } from './edit-line.ts';
import { colourChunk, colourCommandLine, firstChunk, type OutputOptions } from './line-style.ts';
import { chunksToDraw, EMPTY_SCREEN, type Screen, writeToScreen } from './screen.ts';

/** Clears screen and scrollback, cursor home, colours off. */
const CLEAR_ALL = '\u001b[0m\u001b[H\u001b[2J\u001b[3J';

export interface PaintState extends OutputOptions {
  readonly output: readonly OutputChunk[];
  readonly session: string;
  /** Changes when earlier output is no longer valid. */
  readonly generation: number;
  readonly columns: number;
  /** The input after the prompt. `replacesPrompt` is set during a history search. */
  readonly line: ShownLine & { readonly replacesPrompt?: boolean };
}

export class Painter {
  readonly #send: (text: string) => void;
  #screen: Screen = EMPTY_SCREEN;
  /** The number of output chunks already drawn; undefined forces a full repaint. */
  #seen: number | undefined;
  #generation = -1;
  #session = '';
  #shown: ShownLine = { text: '', cursor: 0 };
  #last: PaintState | undefined;

  constructor(send: (text: string) => void) {
    this.#send = send;
  }

  /** Makes the next paint start from a cleared screen. */
  invalidate(): void {
    this.#seen = undefined;
  }

  /** Paints the last state again at another width. */
  repaint(columns: number): void {
    if (this.#last) this.paint({ ...this.#last, columns });
  }

  paint(state: PaintState): void {
    const { outputFrom, highlight } = state;
    if (outputFrom !== this.#last?.outputFrom || String(highlight) !== String(this.#last?.highlight))
      this.invalidate();
    this.#last = state;
    const { output, session, generation, columns, line } = state;
    let text = '';
    const isScreenStale = generation !== this.#generation || session !== this.#session;
    if (this.#seen === undefined || isScreenStale || output.length < this.#seen) {
      text += CLEAR_ALL;
      this.#screen = EMPTY_SCREEN;
      this.#shown = { text: '', cursor: 0 };
      this.#seen = firstChunk(output, session, outputFrom);
      this.#generation = generation;
      this.#session = session;
    }
    const newOutput = chunksToDraw(output, session, this.#seen, state.hidesBanner)
      .map((chunk) => colourChunk(chunk, highlight))
      .join('');
    // A window that mirrors another may receive `outputFrom` before it has the output up to that index. Repaint fully
    // until then.
    this.#seen = output.length < (outputFrom ?? 0) ? undefined : output.length;
    if (newOutput !== '') {
      text += this.#show(columns, this.#bare()) + newOutput;
      this.#screen = writeToScreen(this.#screen, newOutput);
      this.#shown = this.#bare();
    }
    text += this.#show(columns, this.#withLine(line));
    if (text !== '') this.#send(text);
  }

  /** The last output line, without the user's input. */
  #bare(): ShownLine {
    return { text: this.#screen.last, cursor: this.#screen.column };
  }

  #withLine(line: PaintState['line']): ShownLine {
    if (line.replacesPrompt) return line;
    if (line.text === '') return this.#bare();
    const prompt = this.#screen.last;
    return { text: prompt + line.text, cursor: prompt.length + line.cursor };
  }

  #show(columns: number, next: ShownLine): string {
    const before = this.#shown;
    if (before.text === next.text && before.cursor === next.cursor) return '';
    this.#shown = next;
    return redraw(0, columns, before, next, colourCommandLine(next.text));
  }
}
