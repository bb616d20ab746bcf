/** The terminal as plain, accessible HTML: a log and an input field. Works before anything else has loaded. */
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import type { Texts } from '../../../i18n/texts.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { useScrollStop } from '../../ui/frame/useScrollStop.ts';
import { isShellKey, keyOf } from './keys.ts';
import { LogLine } from './LogLine.tsx';
import type { ScreenSize } from './output-scroll.ts';
import type { SessionView } from './session-view.ts';
import type { TerminalController } from './terminal-controller.ts';
import type { TerminalText } from './texts.ts';

interface Props {
  readonly text: Texts<TerminalText>;
  readonly terminals: TerminalController;
  readonly view: SessionView;
  readonly highlight?: readonly RegExp[];
  readonly linesBack: number | undefined;
  readonly onResize: (size: ScreenSize) => void;
}

/** The most lines to render, because thousands would make the page slow. Older lines remain in the transcript. */
const LINES_MAX = 500;

/** The width of one character of the log, in em. */
const CHARACTER_EM = 0.602;

/** How many columns and rows fit into the log. */
function sizeOf(element: HTMLElement): { readonly columns: number; readonly rows: number } {
  const { fontSize, lineHeight, paddingLeft, paddingTop } = getComputedStyle(element);
  const px = Number.parseFloat;
  // Measure the parent, because a short log does not fill the available height.
  const field = element.parentElement?.querySelector('input');
  const height = (element.parentElement ?? element).clientHeight - (field?.offsetHeight ?? 0);
  return {
    columns: Math.max(
      20,
      Math.floor((element.clientWidth - 2 * px(paddingLeft)) / (px(fontSize) * CHARACTER_EM)),
    ),
    rows: Math.max(1, Math.floor((height - 2 * px(paddingTop)) / px(lineHeight))),
  };
}

/**
 * Scrolls the log so that the line `linesBack` lines before its end is at the top, or to the end if that is
 * undefined.
 */
function scrollLog(log: HTMLElement, linesBack: number | undefined): void {
  const top =
    linesBack === undefined ? null : log.children.item(Math.max(0, log.children.length - linesBack));
  const first = log.firstElementChild;
  // Offsets, unlike client rectangles, do not change when a slide is scaled.
  const isScrolledBack = top instanceof HTMLElement && first instanceof HTMLElement;
  log.scrollTop = isScrolledBack ? top.offsetTop - first.offsetTop : log.scrollHeight;
}

function Log({ text, view, highlight, linesBack, onResize }: Props) {
  const { ref: log, tabIndex } = useScrollStop<HTMLDivElement>();
  const lines = view.lines.slice(-LINES_MAX);
  const position = useRef(linesBack);
  position.current = linesBack;
  useLayoutEffect(() => {
    const element = log.current;
    if (!element) return undefined;
    const observer = new ResizeObserver(() => {
      if (element.clientHeight === 0) return;
      onResize(sizeOf(element));
      scrollLog(element, position.current);
    });
    observer.observe(element.parentElement ?? element);
    const focusField = () => {
      if (String(getSelection()) !== '' || !matchMedia('(pointer: fine)').matches) return;
      element.parentElement?.querySelector('input')?.focus();
    };
    element.addEventListener('click', focusField);
    return () => {
      observer.disconnect();
      element.removeEventListener('click', focusField);
    };
  }, [onResize]);
  useLayoutEffect(() => {
    // Scrolling at once would lay out the page while other panes are still being rendered.
    const frame = requestAnimationFrame(() => log.current && scrollLog(log.current, linesBack));
    return () => cancelAnimationFrame(frame);
  }, [view.lines, linesBack]);
  return (
    <div
      class="term-log"
      role="log"
      aria-live="polite"
      aria-label={text('log', { host: view.host })}
      tabIndex={tabIndex}
      ref={log}
      translate={false}
    >
      {lines.map((line, at) => (
        // The line number is a stable key, because printed lines never move.
        <LogLine key={view.lines.length - lines.length + at} line={line} highlight={highlight} />
      ))}
    </div>
  );
}

function labelKey(mode: SessionView['mode']) {
  if (mode === 'secret') return 'secret';
  return mode === 'question' ? 'answer' : 'input';
}

function InputLine({ text, terminals, view }: Props) {
  const field = useRef<HTMLInputElement>(null);
  const id = useId();
  const { host, mode, prompt } = view;
  const { text: typed, cursor } = terminals.line(host);

  useLayoutEffect(() => {
    const textBeforeHydration = field.current?.value ?? '';
    // Lines that the user entered before this script had loaded; see `site/client/early-input.ts`.
    const row = field.current?.parentElement;
    const lines = row?.dataset.earlyLines;
    delete row?.dataset.earlyLines;
    if (lines) terminals.paste(host, lines);
    if (textBeforeHydration !== '' && terminals.line(host).text === '')
      terminals.setLine(host, textBeforeHydration, textBeforeHydration.length);
  }, [terminals, host]);

  useLayoutEffect(() => {
    if (document.activeElement === field.current) field.current?.setSelectionRange(cursor, cursor);
  }, [typed, cursor]);

  const onKeyDown = (event: KeyboardEvent) => {
    const target = field.current;
    if (!target) return;
    const state = {
      hasSelection: target.selectionStart !== target.selectionEnd || String(getSelection()) !== '',
      isLeaving: terminals.isLeaving.peek(),
      isSearching: terminals.isSearching(host),
    };
    if (!isShellKey(event, state)) return;
    event.preventDefault();
    terminals.syncLine(host, target.value, target.selectionStart ?? target.value.length);
    terminals.press(host, keyOf(event));
  };

  return (
    <div class="term-entry">
      <label class="term-prompt" for={id}>
        <span class="sr-only">{text(labelKey(mode), { host })}</span>
        <span aria-hidden="true" translate={false}>
          {prompt}
        </span>
      </label>
      <input
        id={id}
        ref={field}
        type={mode === 'secret' ? 'password' : 'text'}
        value={typed}
        autocomplete="off"
        autocapitalize="off"
        autoCorrect="off"
        spellcheck={false}
        enterkeyhint="go"
        onKeyDown={onKeyDown}
        onBeforeInput={({ currentTarget }) => {
          // Notify a running demo, which removes its half-typed command when the user starts to type.
          const before = terminals.line(host).text;
          terminals.onUserInput?.();
          if (terminals.line(host).text !== before) currentTarget.value = terminals.line(host).text;
        }}
        onBlur={() => terminals.cancelLeaving()}
        onInput={(event) => {
          const { value, selectionStart } = event.currentTarget;
          terminals.setLine(host, value, selectionStart ?? value.length);
        }}
        onPaste={(event) => {
          const pasted = event.clipboardData?.getData('text') ?? '';
          const { value, selectionStart, selectionEnd } = event.currentTarget;
          const before = value.slice(0, selectionStart ?? value.length);
          event.preventDefault();
          terminals.syncLine(host, before + value.slice(selectionEnd ?? value.length), before.length);
          terminals.paste(host, pasted);
        }}
      />
      <button type="button" class="button" onClick={() => terminals.submit(host)}>
        {text('run')}
      </button>
    </div>
  );
}

export function PlainScreen(props: Props) {
  const { text, terminals, view } = props;
  const { host, editor } = view;
  const PlainEditor = useModule(() => import('./PlainEditor.tsx'), editor !== undefined)?.PlainEditor;
  return (
    <div class="term-plain">
      <Log key={host} {...props} />
      {editor && PlainEditor ? (
        <PlainEditor text={text} editor={editor} type={(data) => terminals.type(host, data)} />
      ) : (
        <InputLine {...props} />
      )}
    </div>
  );
}
