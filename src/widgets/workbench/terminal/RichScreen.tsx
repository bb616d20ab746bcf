/** Mounts the full (xterm.js) terminal, with live regions for screen readers. */
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Texts } from '../../../i18n/texts.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { lineToAnnounce } from './announce-line.ts';
import { isHighlighted, type OutputOptions } from './line-style.ts';
import type { ScreenSize } from './output-scroll.ts';
import { isPasswordFocused, PasswordField } from './PasswordField.tsx';
import { fieldName, newOutput } from './question.ts';
import type { SessionView } from './session-view.ts';
import type { TerminalController } from './terminal-controller.ts';
import type { TerminalText } from './texts.ts';
import type { ScreenChoice } from './useScreenChoice.ts';

interface Props extends OutputOptions {
  readonly onResize: (size: ScreenSize) => void;
  readonly text: Texts<TerminalText>;
  readonly scene: ClusterScene;
  readonly terminals: TerminalController;
  readonly view: SessionView;
  readonly linesBack: number | undefined;
  readonly mount: ScreenChoice['mount'];
  /** Whether to take the focus on mounting, because the plain HTML terminal that this one replaces had it. */
  readonly takesFocus: boolean;
}

/** Whether the plain HTML terminal's input field has the focus. Call this before that field is unmounted. */
export function isPlainFocused(): boolean {
  return document.activeElement?.matches('.term-entry input') ?? false;
}

/** Announces new output to screen readers, in portions of limited length, and then a program's question. */
function OutputAnnouncer({ text, view }: Pick<Props, 'text' | 'view'>) {
  const before = useRef(view);
  // Each announcement gets new paragraphs, which stay unchanged until the next one, so nothing is read twice.
  const [{ turn, spoken }, speak] = useState<{ readonly turn: number; readonly spoken: readonly string[] }>({
    turn: 0,
    spoken: [],
  });
  useEffect(() => {
    const { lines, left, question } = newOutput(before.current, view);
    before.current = view;
    // A password field that has just taken the focus is announced by its name, which is the question.
    const asked = question && !(view.mode === 'secret' && isPasswordFocused()) ? [question] : [];
    if (lines.length + asked.length === 0) return;
    const more = left > 0 ? [text('moreLines', { count: left })] : [];
    speak((last) => ({ turn: last.turn + 1, spoken: [...lines, ...more, ...asked] }));
  }, [view]);
  return (
    <div class="sr-only" role="log" aria-live="polite" aria-label={text('log', { host: view.host })}>
      {spoken.map((line, at) => (
        <p key={`${turn}-${at}`}>{line}</p>
      ))}
    </div>
  );
}

/** Announces the current line to screen readers after history recall or completion. */
function LineAnnouncer({
  terminals,
  host,
}: {
  readonly terminals: TerminalController;
  readonly host: string;
}) {
  const { text } = terminals.shownLine(host);
  const before = useRef(text);
  const [announcement, setAnnouncement] = useState('');
  useEffect(() => {
    const next = lineToAnnounce(before.current, text);
    before.current = text;
    if (next !== undefined) setAnnouncement(next);
  }, [text]);
  return (
    <p class="sr-only" aria-live="polite">
      {announcement || null}
    </p>
  );
}

export function RichScreen({
  text,
  scene,
  terminals,
  view,
  mount,
  onResize,
  highlight,
  outputFrom,
  linesBack,
  ...props
}: Props) {
  const container = useRef<HTMLDivElement>(null);
  const { host } = view;
  const name = fieldName(text, view);
  const isSecret = view.mode === 'secret';
  const [takesFocus] = useState(props.takesFocus);
  const screen = useRef<ReturnType<NonNullable<typeof mount>>>();
  useLayoutEffect(() => {
    if (!container.current || !mount) return undefined;
    const mounted = mount(container.current, { scene, terminals, onResize });
    screen.current = mounted;
    if (takesFocus) mounted.focus();
    return () => mounted.dispose();
  }, [mount, scene, terminals]);
  // Only a demo, which shows one step's output at a time, changes the type size.
  const marked = outputFrom === undefined ? [] : view.lines.filter((line) => isHighlighted(line, highlight));
  const columns = marked.reduce((most, { length }) => Math.max(most, length), 0);
  useLayoutEffect(() => screen.current?.fitColumns(columns), [mount, scene, terminals, columns]);
  // Reuse the terminal across hosts, because creating one is too slow for a tab click.
  useLayoutEffect(
    () => screen.current?.show(host, { highlight, outputFrom }),
    [mount, scene, terminals, host, String(highlight), outputFrom],
  );
  useLayoutEffect(
    () => screen.current?.setInput({ name, isTabStop: !isSecret }),
    [mount, scene, terminals, name, isSecret],
  );
  useLayoutEffect(() => screen.current?.scrollBack(linesBack), [mount, scene, terminals, host, linesBack]);
  return (
    <>
      {isSecret ? (
        // Each prompt gets a new field, so that a repeated one is announced again.
        <PasswordField key={`${host}-${view.lines.length}`} {...{ name, terminals, view, container }} />
      ) : null}
      <div class="term-rich" ref={container} />
      <LineAnnouncer key={`line-${host}`} terminals={terminals} host={host} />
      <OutputAnnouncer key={host} text={text} view={view} />
    </>
  );
}
