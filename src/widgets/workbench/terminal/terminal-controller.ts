/** Controls terminal input: the active tab, the line being edited on each host, and completion hints. */

import { batch, type Signal, signal } from '@preact/signals';
import { searchLabel } from '#shell/lineeditor/history.ts';
import type { Key } from '#shell/lineeditor/key.ts';
import { EMPTY_LINE, type Line, withText } from '#shell/lineeditor/line.ts';
import { findPasteProblem, type PasteProblem } from '#shell/lineeditor/paste-problems.ts';
import { type Effect, pressKey, typeText } from '#shell/lineeditor/press-key.ts';
import { bytesOf, parseTerminalInput } from '#shell/lineeditor/typed-keys.ts';
import type { SessionState } from '#shell/types.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { keepAcrossReload } from '../../ui/frame/across-reload.ts';
import { observableList } from '../../ui/frame/observable-list.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { loadCompletion, prefetchLine, prefetchWhileTyping, tryComplete } from './completer.ts';
import type { ShownLine } from './edit-line.ts';
import { pendingLine } from './pending-line.ts';

/** A hint about the line being edited. */
export type Hint =
  | ({ readonly kind: 'paste' } & PasteProblem)
  | { readonly kind: 'candidates'; readonly words: readonly string[] }
  | { readonly kind: 'search'; readonly query: string }
  | { readonly kind: 'inserted' | 'replaced' | 'occupied'; readonly line: string };

/** The visible input state: the active session and its current line. */
export interface ShownInput {
  readonly session: string;
  readonly text: string;
}

export class TerminalController {
  readonly active: Signal<string>;
  /** True after Escape: the next Tab moves the focus out of the terminal. */
  readonly isLeaving = signal(false);
  /** True while a task pane's next move is a command that must be typed. */
  readonly isExpected = signal(false);
  readonly hint: Signal<Hint | undefined> = signal(undefined);

  /** Called when the user types or runs something, before it takes effect. */
  onUserInput: (() => void) | undefined;

  readonly #scene: ClusterScene;
  readonly #lines = new Map<string, Signal<Line>>();
  /** Inputs queued until the simulator has loaded. */
  readonly #early: (() => void)[] = [];
  #isHeld = false;
  #size = { columns: 80, rows: 24 };

  constructor(scene: ClusterScene, hosts: readonly string[]) {
    this.#scene = scene;
    this.active = signal(hosts[0] ?? '');
    scene.refusedInputs.subscribe((inputs) => {
      const input = inputs.find((one) => one.kind === 'shell.line');
      if (input && this.#mode(input.session) === 'prompt') this.demonstrate(input.session, input.text);
    });
    const stop = scene.status.subscribe((status) => {
      if (status !== 'ready') return;
      queueMicrotask(async () => {
        stop();
        this.#runEarly();
        await loadCompletion();
      });
    });
  }

  /**
   * Queues entered lines until the returned function is called, so that a task pane that is not ready yet does not miss
   * them.
   */
  hold(): () => void {
    this.#isHeld = true;
    return () => {
      this.#isHeld = false;
      this.#runEarly();
    };
  }

  get isHeld(): boolean {
    return this.#isHeld;
  }

  #runEarly(): void {
    for (const act of this.#early.splice(0)) act();
  }

  /** The line being typed on a machine. */
  line(session: string): Line {
    return this.#line(session).value;
  }

  /** The line as the xterm.js terminal shows it: a password is hidden, and a history search replaces the prompt. */
  shownLine(session: string): ShownLine & { readonly replacesPrompt?: boolean } {
    const line = this.line(session);
    const label = searchLabel(line);
    if (label !== undefined) return { text: label, cursor: label.length, replacesPrompt: true };
    // Show a pasted tab as a space, because cursor positioning assumes one column per character.
    return this.#mode(session) === 'secret'
      ? { text: '', cursor: 0 }
      : { ...line, text: line.text.replaceAll('\t', ' ') };
  }

  choose(session: string): void {
    this.active.value = session;
    this.hint.value = undefined;
  }

  /** Call this on blur, so that Tab completes again instead of leaving the terminal. */
  cancelLeaving(): void {
    this.isLeaving.value = false;
  }

  /** Records the terminal's size. It is sent to the session with the next input. */
  resize(columns: number, rows: number): void {
    this.#size = { columns, rows };
  }

  setLine(session: string, text: string, cursor: number): void {
    this.onUserInput?.();
    this.isLeaving.value = false;
    this.#line(session).value = withText(this.#line(session).peek(), text, cursor);
  }

  /** Adopts the text and cursor of an input field if they differ. */
  syncLine(session: string, text: string, cursor: number): void {
    const line = this.#line(session).peek();
    if (line.text !== text || line.cursor !== cursor) this.setLine(session, text, cursor);
  }

  isSearching(session: string): boolean {
    return searchLabel(this.#line(session).peek()) !== undefined;
  }

  /** Inserts text at the cursor, or into the query during a history search. */
  insert(session: string, typed: string): void {
    if (this.#mode(session) === 'keys') {
      this.#typeRaw(session, typed);
      return;
    }
    this.onUserInput?.();
    this.isLeaving.value = false;
    this.#line(session).value = typeText(this.#line(session).peek(), typed, this.#editorContext(session));
  }

  /** Handles raw input from the xterm.js terminal: keys, text and pasted lines. */
  type(session: string, data: string): void {
    if (this.#mode(session) === 'keys') {
      this.#typeRaw(session, data);
      return;
    }
    for (const typed of parseTerminalInput(data)) {
      if (typed.kind === 'key') this.press(session, typed.key);
      else this.insert(session, typed.text);
    }
  }

  /** Passes bytes unchanged to a program that reads single keys. Escape also lets the next Tab leave the terminal. */
  #typeRaw(session: string, data: string): void {
    this.onUserInput?.();
    this.isLeaving.value = data === '\u001b';
    if (data !== '') this.#apply(session, { kind: 'shell.type', session, data });
  }

  /**
   * Pastes text. Complete lines run one after the other; the last line waits for Enter. A pasted tab does not trigger
   * completion.
   */
  paste(session: string, text: string): void {
    const lines = text.replace(/[^\P{Cc}\t\r\n]/gu, '').split(/\r\n?|\n/);
    let hint: Hint | undefined;
    for (const [index, line] of lines.entries()) {
      if (index > 0) this.submit(session);
      if (this.#mode(session) === 'keys') {
        this.#typeRaw(session, lines.slice(index).join('\r'));
        break;
      }
      this.insert(session, line);
      hint ??= this.#pasteHint(session, this.#line(session).peek().text);
    }
    this.hint.value = hint;
  }

  /**
   * Returns a hint if a command has a typical copy-and-paste mistake. Passwords, answers and here-documents may
   * contain anything and are not checked.
   */
  #pasteHint(session: string, line: string): Hint | undefined {
    const pending = this.#scene.world?.shell.sessions[session]?.pendingInput ?? '';
    if (this.#mode(session) !== 'prompt' || pending.includes('<<')) return undefined;
    const problem = findPasteProblem(pending + line);
    return problem && { kind: 'paste', ...problem };
  }

  press(session: string, key: Key): void {
    if (this.#mode(session) === 'keys') {
      // Also send the text that the plain HTML terminal has buffered before this key. xterm.js sends each key at
      // once.
      this.#typeRaw(session, this.#line(session).peek().text + bytesOf(key));
      this.#line(session).value = EMPTY_LINE;
      return;
    }
    this.onUserInput?.();
    this.isLeaving.value = key.name === 'Escape';
    this.hint.value = undefined;
    const { line, effect } = pressKey(this.#line(session).peek(), key, this.#editorContext(session));
    batch(() => {
      this.#line(session).value = line;
      this.#execute(session, effect);
    });
  }

  /** Submits the line, as Enter does. */
  submit(session: string): void {
    this.press(session, { name: 'Enter', ctrl: false, alt: false });
  }

  /** Runs a command from the lesson text in its host's tab, keeping any half-typed line. */
  run(session: string, line: string): void {
    this.onUserInput?.();
    this.choose(session);
    this.#send(session, line);
  }

  /**
   * Puts a task pane's command at its host's prompt without running it, unless a program is reading the keyboard there. A
   * half-typed line moves to the cut buffer.
   */
  propose(session: string, text: string): void {
    this.onUserInput?.();
    this.choose(session);
    const { text: line, cut } = this.#line(session).peek();
    const isFree = ['prompt', 'busy', 'closed'].includes(this.#mode(session));
    const isReplacing = line.trim() !== '' && line !== text;
    if (isFree)
      this.#line(session).value = withText({ ...EMPTY_LINE, cut: isReplacing ? line : (cut ?? '') }, text);
    this.hint.value = { kind: isFree ? (isReplacing ? 'replaced' : 'inserted') : 'occupied', line };
  }

  /** Shows a line typed by a demo or another window in its host's tab. */
  demonstrate(session: string, text: string): void {
    if (this.active.peek() !== session) this.choose(session);
    this.#line(session).value = withText(EMPTY_LINE, text);
  }

  /** The active session and the line being typed in it. A password is returned as ''. */
  get shown(): ShownInput {
    const session = this.active.value;
    const { text } = this.#line(session).value;
    return { session, text: this.#mode(session) === 'secret' ? '' : text };
  }

  /** Whether a command is expected, half typed or running in the active session. Subscribes to all three. */
  get isInUse(): boolean {
    void this.#scene.version.value;
    const { session, text } = this.shown;
    return this.isExpected.value || text !== '' || !['prompt', 'closed'].includes(this.#mode(session));
  }

  /** Discards the lines being edited in all sessions. */
  clear(): void {
    for (const line of this.#lines.values()) line.value = EMPTY_LINE;
    this.hint.value = undefined;
    this.#early.length = 0;
  }

  #line(session: string): Signal<Line> {
    const known = this.#lines.get(session);
    if (known) return known;
    const fresh = signal(EMPTY_LINE);
    let isPassword = false;
    fresh.subscribe(({ text }) => {
      isPassword = text !== '' && this.#mode(session) === 'secret';
      if (!isPassword) prefetchWhileTyping(text);
    });
    // Discard a half-typed password when its prompt ends, because the next prompt would show it.
    this.#scene.version.subscribe(() => {
      if (isPassword && this.#mode(session) !== 'secret') fresh.value = EMPTY_LINE;
    });
    this.#lines.set(session, fresh);
    return fresh;
  }

  /** The line editor's context: history only at a command prompt, and completions only once their code has loaded. */
  #editorContext(session: string) {
    const { world } = this.#scene;
    const state = world?.shell.sessions[session];
    return {
      history: state?.mode === 'prompt' ? state.history : [],
      complete: (text: string, cursor: number) =>
        (world && tryComplete([world, state, text, cursor], () => this.#repeatTab(session, text))) ?? {
          start: cursor,
          insertion: '',
          candidates: [],
        },
    };
  }

  #repeatTab(session: string, text: string): void {
    if (this.#line(session).peek().text === text)
      this.press(session, { name: 'Tab', ctrl: false, alt: false });
  }

  #mode(session: string): SessionState['mode'] {
    return this.#scene.world?.shell.sessions[session]?.mode ?? 'prompt';
  }

  #execute(session: string, effect: Effect): void {
    switch (effect.kind) {
      case 'line':
        this.hint.value = this.#pasteHint(session, effect.text);
        this.#send(session, effect.text);
        break;
      case 'interrupt':
        this.#apply(session, { kind: 'shell.key', session, key: 'ctrl-c' });
        break;
      case 'end':
        this.#apply(session, { kind: 'shell.key', session, key: 'ctrl-d' });
        break;
      case 'clear':
        this.#apply(session, { kind: 'shell.key', session, key: 'ctrl-l' });
        break;
      case 'suspend':
        this.#apply(session, { kind: 'shell.key', session, key: 'ctrl-z' });
        break;
      case 'candidates':
        this.hint.value = { kind: 'candidates', words: effect.words };
        break;
      case 'search':
        this.hint.value = { kind: 'search', query: effect.query };
        break;
      case 'none':
        break;
    }
  }

  /**
   * Sends a line to the shell, logging in first if the session is closed. If the host is not up, the login fails and
   * the line is dropped.
   */
  #send(session: string, line: string): void {
    if (this.#mode(session) === 'closed') {
      this.#apply(session, { kind: 'shell.open', session, host: session, ...this.#size });
      if (line === '' || this.#scene.world?.os[session]?.boot !== 'up') return;
    }
    this.#apply(session, { kind: 'shell.line', session, text: line });
  }

  #apply(session: string, input: Input): void {
    const state = this.#scene.world?.shell.sessions[session];
    if (!state || this.#isHeld) {
      if (input.kind === 'shell.line') void prefetchLine(input.text);
      this.#early.push(() => this.#apply(session, input));
      return;
    }
    const { columns, rows } = this.#size;
    const isResized = state.columns !== columns || state.rows !== rows;
    const resize = isResized ? [{ kind: 'shell.resize', session, columns, rows } as const] : [];
    this.#scene.apply(...resize, input);
  }
}

const controllers = new WeakMap<ClusterScene, TerminalController>();

/** The page's terminal controllers with their scenes. */
export const pageTerminalControllers = observableList<{
  readonly scene: ClusterScene;
  readonly terminals: TerminalController;
}>();

function keepLineAcrossReload(scene: ClusterScene, controller: TerminalController): void {
  const read = () => ({
    [controller.shown.session]: pendingLine(scene, controller.shown.session) ?? controller.shown.text,
  });
  for (const [session, text] of keepAcrossReload(`line ${scene.scenario}`, read)) {
    if (text !== '') controller.demonstrate(session, text);
  }
}

/** Returns a scene's controller, which its terminal and its demo player share. */
export function terminalControllerOf(scene: ClusterScene, hosts: readonly string[]): TerminalController {
  const known = controllers.get(scene);
  if (known) return known;
  const controller = new TerminalController(scene, hosts);
  controllers.set(scene, controller);
  if (typeof document !== 'undefined') keepLineAcrossReload(scene, controller);
  pageTerminalControllers.add({ scene, terminals: controller });
  return controller;
}
