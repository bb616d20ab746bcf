/** Mounts the full (xterm.js) terminal. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Texts } from '#i18n/texts.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import type { OutputOptions } from './line-style.ts';
import type { ScreenSize } from './output-scroll.ts';
import { PasswordField } from './PasswordField.tsx';
import { fieldName } from './question.ts';
import type { SessionView } from './session-view.ts';
import type { TerminalController } from './terminal-controller.ts';
import type { TerminalText } from './texts.ts';
import { useEditEcho } from './useEditEcho.ts';
import type { ScreenChoice } from './useScreenChoice.ts';

interface Props extends OutputOptions {
  readonly onResize: (size: ScreenSize) => void;
  readonly text: Texts<TerminalText>;
  readonly scene: ClusterScene;
  readonly terminals: TerminalController;
  readonly view: SessionView;
  readonly linesBack: number | undefined;
  readonly describedBy: string;
  readonly mount: ScreenChoice['mount'];
  /** Whether to take the focus on mounting, because the plain HTML terminal that this one replaces had it. */
  readonly takesFocus: boolean;
}

/** Whether the plain HTML terminal's input field has the focus. Call this before that field is unmounted. */
export function isPlainFocused(): boolean {
  return document.activeElement?.matches('.term-entry input') ?? false;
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
  describedBy,
  ...props
}: Props) {
  const container = useRef<HTMLDivElement>(null);
  const { host } = view;
  const name = fieldName(text, view);
  useEditEcho(container, text, terminals, host);
  const isSecret = view.mode === 'secret';
  // The password field bears the prompt, which would be spoken twice if the terminal's input did too.
  const input = { name: isSecret ? text('input', { host }) : name, describedBy, isTabStop: !isSecret };
  const [takesFocus] = useState(props.takesFocus);
  const screen = useRef<ReturnType<NonNullable<typeof mount>>>();
  useLayoutEffect(() => {
    if (!container.current || !mount) return undefined;
    const mounted = mount(container.current, { scene, terminals, onResize });
    screen.current = mounted;
    // Name the input first, because a screen reader reads it as it takes the focus.
    mounted.setInput(input);
    const password = container.current.parentElement?.querySelector<HTMLElement>('.term-password input');
    if (takesFocus && password) password.focus({ preventScroll: true });
    else if (takesFocus) mounted.focus();
    return () => mounted.dispose();
  }, [mount, scene, terminals]);
  // Reuse the terminal across hosts, because creating one is too slow for a tab click.
  useLayoutEffect(
    () => screen.current?.show(host, { highlight, outputFrom, hidesBanner: props.hidesBanner }),
    [mount, scene, terminals, host, String(highlight), outputFrom],
  );
  useLayoutEffect(
    () => screen.current?.setInput(input),
    [mount, scene, terminals, input.name, describedBy, isSecret],
  );
  useLayoutEffect(() => screen.current?.scrollBack(linesBack), [mount, scene, terminals, host, linesBack]);
  return (
    <>
      {isSecret ? (
        // Each prompt gets a new field, so that a repeated one is announced again.
        <PasswordField
          key={`${host}-${view.lines.length}`}
          name={name}
          terminals={terminals}
          view={view}
          container={container}
        />
      ) : null}
      <div class="term-rich" ref={container} />
    </>
  );
}
