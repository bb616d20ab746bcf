/**
 * A dialog window on top of the web interface. The task pane and the browser's tabs stay usable, so it is not modal to
 * the page.
 */
import { X } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { namedStop, useScrollStop } from '../../../ui/frame/useScrollStop.ts';
import { useControls } from '../controls.ts';
import { Icon } from '../Icon.tsx';
import './window.css';

interface Props {
  readonly title: string;
  readonly size?: 'narrow' | 'medium' | 'wide';
  readonly children: ComponentChildren;
  /** A fixed header above the scrolling content. */
  readonly header?: ComponentChildren;
  readonly footer?: ComponentChildren;
}

const FIRST_CONTROL =
  '.pve-window-body :is(input, select, textarea, button):not(:disabled, [readonly], .pve-task *)';

/** Moves the focus to the first field, or else to the window itself, so that its text is read. */
export function focusWindow(window: HTMLElement | null): void {
  (window?.querySelector<HTMLElement>(FIRST_CONTROL) ?? window)?.focus({ preventScroll: true });
}

export function Window({ title, size = 'medium', ...slots }: Props) {
  const { text, onGesture, takesFocus } = useControls();
  const root = useRef<HTMLDivElement>(null);
  const body = useScrollStop<HTMLDivElement>();
  const id = useId();
  // Remember the control that opened the window during rendering, because it loses the focus as soon as it becomes
  // inert.
  const opener = useRef(typeof document === 'undefined' ? null : document.activeElement);
  useLayoutEffect(() => {
    if (!takesFocus) return undefined;
    focusWindow(root.current);
    return () =>
      queueMicrotask(() => {
        if (document.activeElement === document.body && opener.current instanceof HTMLElement)
          opener.current.focus({ preventScroll: true });
      });
  }, []);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    onGesture({ kind: 'close' });
  };
  return (
    <div class="pve-mask">
      <div
        ref={root}
        class="pve-window"
        role="dialog"
        aria-labelledby={id}
        data-size={size}
        tabIndex={-1}
        onKeyDown={onKeyDown}
      >
        <div class="pve-window-title">
          <p id={id}>{title}</p>
          <button
            type="button"
            data-control="close"
            aria-label={text('close')}
            title={text('close')}
            onClick={(click) => onGesture({ kind: 'close' }, click)}
          >
            <Icon shape={X} />
          </button>
        </div>
        {slots.header}
        <div class="pve-window-body" ref={body.ref} {...namedStop(body.tabIndex, text('pageContent'))}>
          {slots.children}
        </div>
        {slots.footer ? <div class="pve-window-footer">{slots.footer}</div> : null}
      </div>
    </div>
  );
}
