/** Makes a picture one Tab stop, in which the arrow keys, Home and End move between the parts. */
import type { HTMLAttributes, RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { useTabStops } from '../../ui/frame/useTabStops.ts';
import { moveFocus } from '../web-interface/list-keys.ts';

const PARTS = 'button.pic-part, .pic-power';

/** A guest's key contains its node, but it remains the same part when it moves. */
const identityOf = (part?: HTMLElement) => part?.dataset.part?.replace(/^guest \S+/, 'guest');

/** Returns the root's attributes. `data-keyboard` says whether the keyboard has just `entered`, or `moved` within. */
export function usePartFocus(
  root: RefObject<HTMLElement>,
): HTMLAttributes<HTMLDivElement> & { readonly 'data-keyboard': string | undefined } {
  const [last, setLast] = useState<{ readonly part: HTMLElement; readonly keyboard: string | undefined }>();
  const currentPart = () => {
    if (last?.part.isConnected) return last.part;
    const parts = [...(root.current?.querySelectorAll<HTMLElement>(PARTS) ?? [])];
    return parts.find((part) => last && identityOf(part) === identityOf(last.part)) ?? parts[0];
  };
  useTabStops(root, PARTS, (part) => part === currentPart());
  // Read before the redraw, which may remove the focused part.
  const hadFocus = root.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (hadFocus && document.activeElement === document.body) currentPart()?.focus({ preventScroll: true });
  });
  return {
    role: 'toolbar',
    'data-keyboard': last?.keyboard,
    onFocusIn({ target: part, relatedTarget: from }) {
      if (!(part instanceof HTMLElement && part.matches(PARTS))) return;
      const way = from instanceof Node && root.current?.contains(from) ? 'moved' : 'entered';
      setLast({ part, keyboard: part.matches(':focus-visible') ? way : undefined });
    },
    onKeyDown(event) {
      if (event.target !== last?.part || event.altKey || event.metaKey) return;
      moveFocus(event, PARTS, /^Arrow(Up|Down)$/.test(event.key) ? 'vertical' : 'horizontal');
    },
  };
}
