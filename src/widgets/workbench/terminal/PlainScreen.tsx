/** The terminal as plain, accessible HTML: a log and an input field. Works before anything else has loaded. */
import { useId, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { Texts } from '#i18n/texts.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { useScrollStop } from '../../ui/frame/useScrollStop.ts';
import { InputField } from './InputField.tsx';
import { LogLine } from './LogLine.tsx';
import type { ScreenSize } from './output-scroll.ts';
import { fieldName, questionOf } from './question.ts';
import type { SessionView } from './session-view.ts';
import { tableCells } from './table-cells.ts';
import type { TerminalController } from './terminal-controller.ts';
import type { TerminalText } from './texts.ts';

interface Props {
  readonly text: Texts<TerminalText>;
  readonly terminals: TerminalController;
  readonly view: SessionView;
  readonly highlight?: readonly RegExp[];
  readonly describedBy: string;
  readonly linesBack: number | undefined;
  readonly onResize: (size: ScreenSize) => void;
  readonly columns: number;
  readonly isStaged?: boolean;
}

/** The most lines to render, because thousands would make the page slow. Older lines remain in the transcript. */
const LINES_MAX = 500;

/** The width of one character of the log, in em. */
const CHARACTER_EM = 0.602;

/** How many columns and rows fit into the log. */
function sizeOf(element: HTMLElement): ScreenSize {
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
  const finished = log.children.length - (log.querySelector('.term-question') ? 1 : 0);
  const top = linesBack === undefined ? null : log.children.item(Math.max(0, finished - linesBack));
  const first = log.firstElementChild;
  // Offsets, unlike client rectangles, do not change when a slide is scaled.
  const isScrolledBack = top instanceof HTMLElement && first instanceof HTMLElement;
  log.scrollTop = isScrolledBack ? top.offsetTop - first.offsetTop : log.scrollHeight;
}

function Log({ text, view, highlight, linesBack, onResize, columns, isStaged }: Props) {
  const { ref: log, tabIndex } = useScrollStop<HTMLDivElement>();
  const firstLine = Math.max(0, view.lines.length - LINES_MAX);
  const question = questionOf(view);
  const lines = [...view.lines.slice(firstLine), ...(question ? [question] : [])];
  const cells = useMemo(() => tableCells(lines, columns), [view.lines, columns]);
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
      data-has-highlight={highlight?.length ? '' : undefined}
      role="log"
      aria-live="off"
      aria-label={text('log', { host: view.host })}
      tabIndex={isStaged ? 0 : tabIndex}
      ref={log}
      translate={false}
    >
      {lines.map((line, at) => (
        // The line number is a stable key, because printed lines never move.
        <LogLine
          key={firstLine + at}
          line={line}
          highlight={highlight}
          cells={cells[at]}
          isOpenQuestion={firstLine + at === view.lines.length}
        />
      ))}
    </div>
  );
}

function InputLine({ text, terminals, view, describedBy, isStaged }: Props) {
  const id = useId();
  const { host, prompt } = view;
  return (
    <div class="term-entry">
      <label class="term-prompt" for={id}>
        <span class="sr-only">{fieldName(text, view)}</span>
        <span aria-hidden="true" translate={false}>
          {prompt}
        </span>
      </label>
      {/* A field cannot wrap, so the stage repeats its text. */}
      {isStaged ? <b aria-hidden="true">{terminals.shown.text}</b> : null}
      <InputField id={id} describedBy={describedBy} terminals={terminals} view={view} />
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
