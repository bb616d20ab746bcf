/** Derives a terminal tab's view of its session from the World, with defaults until that has loaded. */
import { type EditorView, editorView } from '#shell/programs/nano/editor-view.ts';
import type { OutputChunk, SessionState, ShellWorld } from '#shell/types.ts';
import { firstChunk, type OutputOptions } from './line-style.ts';
import { chunksToDraw, EMPTY_SCREEN, type Screen, writeToScreen } from './screen.ts';

export interface SessionView {
  /** Host of the tab, also the session's name. */
  readonly host: string;
  readonly mode: SessionState['mode'];
  /** Finished lines. */
  readonly lines: readonly string[];
  /** The cursor's line: a prompt or a question. */
  readonly prompt: string;
  /** Exit code of the last command; undefined before the first one. */
  readonly lastExit: number | undefined;
  /** The full-screen editor that is open, if any. */
  readonly editor: EditorView | undefined;
}

/** Builds a session's view incrementally, processing only the output added since the last call. */
export class SessionReader {
  readonly #host: string;
  readonly #outputFrom: number;
  readonly #hidesBanner: boolean;
  #screen: Screen = EMPTY_SCREEN;
  #seen = 0;
  #generation = -1;
  #last: SessionView | undefined;

  constructor(host: string, { outputFrom = 0, hidesBanner = false }: OutputOptions = {}) {
    this.#hidesBanner = hidesBanner;
    this.#outputFrom = outputFrom;
    this.#host = host;
  }

  /**
   * Returns the current view, as the same object while it is unchanged. A new `generation` invalidates earlier
   * output.
   */
  view(world: Readonly<ShellWorld> | undefined, generation: number): SessionView {
    const session = world?.shell.sessions[this.#host];
    if (!world || !session) return placeholderView(this.#host);
    // A window that mirrors another may receive `outputFrom` before it has the output up to that index.
    const wasBehind = this.#seen < this.#outputFrom;
    if (wasBehind || generation !== this.#generation || world.output.length < this.#seen) {
      this.#screen = EMPTY_SCREEN;
      this.#seen = firstChunk(world.output, this.#host, this.#outputFrom);
      this.#generation = generation;
    }
    const fresh = this.#fresh(world.output);
    if (fresh !== '') this.#screen = writeToScreen(this.#screen, fresh);
    this.#seen = world.output.length;
    const view = {
      host: this.#host,
      mode: session.mode,
      lines: this.#screen.lines,
      prompt: this.#screen.last,
      lastExit: session.history.length > 0 ? session.lastExit : undefined,
      editor: editorView(world, this.#host),
    };
    if (!this.#last || !isSame(this.#last, view)) this.#last = view;
    return this.#last;
  }

  #fresh(output: readonly OutputChunk[]): string {
    return chunksToDraw(output, this.#host, this.#seen, this.#hidesBanner)
      .map((chunk) => chunk.text)
      .join('');
  }
}

function isSame(one: SessionView, other: SessionView): boolean {
  return (
    one.mode === other.mode &&
    one.lines === other.lines &&
    one.prompt === other.prompt &&
    one.lastExit === other.lastExit &&
    one.editor === undefined &&
    other.editor === undefined
  );
}

/** The placeholder view until the simulator has loaded. */
function placeholderView(host: string): SessionView {
  return {
    host,
    mode: 'prompt',
    lines: [],
    prompt: `root@${host}:~# `,
    lastExit: undefined,
    editor: undefined,
  };
}
