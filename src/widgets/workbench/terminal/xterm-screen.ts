/**
 * The full terminal, built on xterm.js and loaded lazily. It draws a session's output and current line, and forwards
 * keys.
 */
import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import { effect, signal } from '@preact/signals';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { themeOf } from './colours.ts';
import type { OutputOptions } from './line-style.ts';
import type { ScreenSize } from './output-scroll.ts';
import { Painter } from './painter.ts';
import type { TerminalController } from './terminal-controller.ts';

export interface XtermOptions {
  readonly scene: ClusterScene;
  readonly terminals: TerminalController;
  readonly onResize: (size: ScreenSize) => void;
}

export interface XtermScreen {
  /** Shows a host's session. */
  show(session: string, output: OutputOptions): void;
  /** Sets the accessible name and description of the input, and whether the Tab key reaches it. */
  setInput(input: { readonly name: string; readonly describedBy: string; readonly isTabStop: boolean }): void;
  /**
   * Scrolls so that the top of the screen is this many lines above the prompt. Pass undefined to scroll to the
   * prompt.
   */
  scrollBack(lines: number | undefined): void;
  focus(): void;
  dispose(): void;
}

const SCROLLBACK_LINES = 5000;
/** The most characters per write. xterm.js yields to the browser between writes, but not within one. */
const WRITE_CHARACTERS = 10_000;
/** The number of lines mirrored for screen readers, and the minimum interval between updates. */
const MIRRORED_LINES = 200;
const MIRROR_INTERVAL_MS = 200;

/** Whether the browser should handle this key itself: copy, paste or move the focus. */
function isForBrowser(event: KeyboardEvent, terminal: Terminal, terminals: TerminalController): boolean {
  const hasModifier = event.ctrlKey || event.metaKey;
  const name = event.key.toLowerCase();
  if (event.key === 'Tab') return event.shiftKey || terminals.isLeaving.peek();
  if (hasModifier && name === 'c') return terminal.hasSelection();
  return hasModifier && name === 'v';
}

function textOf({ buffer: { active } }: Terminal): string {
  let text = '';
  for (let at = Math.max(0, active.length - MIRRORED_LINES); at < active.length; at++) {
    const line = active.getLine(at);
    if (line) text += `${line.isWrapped ? '' : '\n'}${line.translateToString(true)}`;
  }
  return text.trim();
}

/** The buffer row at which a line starts, counted back from the cursor's line. A wrapped line counts once. */
function rowAbove({ buffer: { active } }: Terminal, lines: number): number {
  let row = active.baseY + active.cursorY;
  for (let left = lines; row > 0; row--) {
    if (active.getLine(row)?.isWrapped) continue;
    if (left === 0) break;
    left--;
  }
  return row;
}

/**
 * Mirrors the terminal's content as text for screen readers. xterm's own mode for that lays out the whole page for
 * each line, which would delay input on a busy cluster.
 */
function mirrorText(terminal: Terminal, element: HTMLElement): () => void {
  const mirror = document.createElement('p');
  mirror.className = 'term-twin sr-only';
  element.prepend(mirror);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const updateMirror = () => {
    timer = undefined;
    mirror.textContent = textOf(terminal);
  };
  terminal.onRender(() => {
    timer ??= setTimeout(updateMirror, MIRROR_INTERVAL_MS);
  });
  return () => {
    clearTimeout(timer);
    mirror.remove();
  };
}

/** Puts a terminal into `element`. */
export function mountXterm(element: HTMLElement, options: XtermOptions): XtermScreen {
  const { scene, terminals } = options;
  const shown = signal<OutputOptions & { readonly session: string }>({ session: '' });
  const fit = new FitAddon();
  const terminal = new Terminal({
    convertEol: true,
    fontFamily: getComputedStyle(element).fontFamily,
    fontSize: Number.parseFloat(getComputedStyle(element).fontSize),
    lineHeight: 1.125,
    scrollback: SCROLLBACK_LINES,
    theme: themeOf(element),
  });
  terminal.loadAddon(fit);
  terminal.open(element);
  fit.fit();
  terminal.textarea?.addEventListener('blur', () => terminals.cancelLeaving());
  const stopMirroring = mirrorText(terminal, element);

  terminal.attachCustomKeyEventHandler((event) => !isForBrowser(event, terminal, terminals));
  terminal.onData((data) => terminals.type(shown.peek().session, data));
  // Take the paste before xterm does: it would report a pasted tab as the Tab key.
  const onPaste = (event: ClipboardEvent) => {
    event.preventDefault();
    event.stopImmediatePropagation();
    terminals.paste(shown.peek().session, event.clipboardData?.getData('text/plain') ?? '');
    terminal.scrollToBottom();
  };
  terminal.element?.addEventListener('paste', onPaste, { capture: true });

  let linesBack: number | undefined;
  let isDisposed = false;
  // Once scrolled back, xterm.js follows no output until it has been scrolled down, even if it is cleared meanwhile.
  let isHeld = false;
  // xterm.js parses what is written asynchronously, so scroll only after that.
  const scroll = () =>
    terminal.write('', () => {
      if (isDisposed) return;
      const { viewportY, baseY } = terminal.buffer.active;
      isHeld = linesBack !== undefined || (isHeld && viewportY === baseY);
      if (linesBack === undefined) terminal.scrollToBottom();
      else terminal.scrollToLine(rowAbove(terminal, linesBack));
    });
  // While hidden, xterm.js measures each character again, which blocks the page for seconds. `onResize` catches up.
  let isShown = false;
  const painter = new Painter((text) => {
    if (!isShown) return;
    for (let at = 0; at < text.length; at += WRITE_CHARACTERS)
      terminal.write(text.slice(at, at + WRITE_CHARACTERS));
    if (linesBack !== undefined || isHeld) scroll();
  });
  const stopPainting = effect(() => {
    const { version, generation } = scene;
    const { session, ...output } = shown.value;
    if (session === '') return;
    painter.paint({
      ...output,
      output: version.value >= 0 ? (scene.world?.output ?? []) : [],
      session,
      generation: generation.value,
      columns: terminal.cols,
      line: terminals.shownLine(session),
    });
  });
  const onResize = () => {
    isShown = element.clientHeight > 0;
    if (!isShown) return;
    // Read the font size again, because it grows when the terminal on a slide is enlarged.
    terminal.options.fontSize = Number.parseFloat(getComputedStyle(element).fontSize);
    fit.fit();
    options.onResize({ columns: terminal.cols, rows: terminal.rows });
    painter.invalidate();
    painter.repaint(terminal.cols);
  };
  const watcher = new ResizeObserver(onResize);
  watcher.observe(element);
  return {
    show(session, output) {
      shown.value = { session, ...output };
    },
    setInput({ name, describedBy, isTabStop }) {
      terminal.textarea?.setAttribute('aria-describedby', describedBy);
      terminal.textarea?.setAttribute('aria-label', name);
      terminal.textarea?.setAttribute('tabindex', isTabStop ? '0' : '-1');
    },
    scrollBack(lines) {
      linesBack = lines;
      scroll();
    },
    focus: () => terminal.focus(),
    dispose() {
      isDisposed = true;
      stopMirroring();
      stopPainting();
      watcher.disconnect();
      terminal.dispose();
    },
  };
}
