/** Shows the `data-tip` of the element that is hovered, focused or tapped. Screen readers get it from that element. */
import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { placeAt } from './place.ts';

export function Tooltip({ root }: { readonly root: RefObject<HTMLElement> }) {
  const [owner, setOwner] = useState<HTMLElement | null>(null);
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const stop = new AbortController();
    const on = (type: string, listener: (event: Event) => void) =>
      root.current?.addEventListener(type, listener, { capture: true, signal: stop.signal });
    for (const type of ['pointerover', 'focusin', 'click'])
      on(type, ({ target }) =>
        setOwner(target instanceof Element ? target.closest<HTMLElement>('[data-tip]') : null),
      );
    for (const type of ['mouseout', 'focusout', 'keydown', 'wheel', 'touchmove'])
      on(type, (event) => {
        const isWithin =
          event instanceof MouseEvent &&
          type === 'mouseout' &&
          event.relatedTarget instanceof Node &&
          root.current?.contains(event.relatedTarget);
        if (!isWithin) setOwner(null);
      });
    return () => stop.abort();
  }, []);
  useLayoutEffect(() => {
    if (ref.current && owner) placeAt(ref.current, owner.getBoundingClientRect());
  });
  return owner?.isConnected ? (
    <div class="pve-tip" aria-hidden="true" ref={ref}>
      {owner.dataset.tip}
    </div>
  ) : null;
}
