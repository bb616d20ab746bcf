import type { RefObject } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

/** The elements that can take the focus, in order of preference. */
const FALLBACKS = [
  '[role="dialog"] button',
  '.pve-menu [aria-selected="true"]',
  '.pve-tree',
  '.pve-silent',
  '.pve-panes button',
];

/** When the focused control vanishes, as a removed guest's buttons do, moves the focus to the nearest useful place. */
export function useFocusFallback(root: RefObject<HTMLElement>, takesFocus: boolean): void {
  const last = useRef<EventTarget | null>(null);
  /**
   * The last focused control outside any window. It is tracked here, because a window that replaces another does not
   * know which button opened the first.
   */
  const opener = useRef<HTMLElement>();
  useEffect(() => {
    const remember = ({ type, target }: Event) => {
      const isInside = target instanceof Node && root.current?.contains(target);
      if (type === 'focusin' && isInside && target instanceof HTMLElement && target.closest('.pve-workspace'))
        opener.current = target;
      if (type === 'focusin' || !isInside) last.current = isInside ? target : null;
    };
    const stop = new AbortController();
    for (const type of ['focusin', 'pointerdown'])
      document.addEventListener(type, remember, { signal: stop.signal });
    return () => stop.abort();
  }, []);
  useEffect(() => {
    const lost = last.current;
    if (!takesFocus || !(lost instanceof Element) || document.activeElement !== document.body) return;
    const isUsable = (element: Element) => element.checkVisibility() && !element.closest('[inert]');
    if (isUsable(lost)) return;
    const others = FALLBACKS.flatMap((selector) => [
      ...(root.current?.querySelectorAll<HTMLElement>(selector) ?? []),
    ]);
    [opener.current, ...others]
      .find((element) => element && isUsable(element))
      ?.focus({ preventScroll: true });
  });
}
