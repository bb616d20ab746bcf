/** Shows the `data-tip` of the element that is hovered, focused or tapped. Screen readers get it from that element. */
import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { placeAt } from './place.ts';

/** A tip that only adds information waits, so that it does not cover a list while the pointer crosses it. */
const DELAY_MS = 600;

export function Tooltip({ root }: { readonly root: RefObject<HTMLElement> }) {
  const [owner, setOwner] = useState<HTMLElement | null>(null);
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const hide = () => {
      clearTimeout(timer);
      setOwner(null);
    };
    const show = ({ type, target }: Event) => {
      hide();
      const next = target instanceof Element ? target.closest<HTMLElement>('[data-tip]') : null;
      if (next?.ariaDisabled === 'true') setOwner(next);
      else if (next && type === 'pointerover') timer = setTimeout(() => setOwner(next), DELAY_MS);
    };
    const stop = new AbortController();
    const options = { capture: true, passive: true, signal: stop.signal };
    for (const type of ['pointerover', 'focusin', 'click'])
      root.current?.addEventListener(type, show, options);
    for (const type of ['focusout', 'keydown', 'contextmenu', 'wheel', 'touchmove'])
      root.current?.addEventListener(type, hide, options);
    root.current?.addEventListener('mouseleave', hide, { signal: stop.signal });
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, []);
  useLayoutEffect(() => {
    if (!ref.current || !owner) return;
    if (owner.checkVisibility()) placeAt(ref.current, owner.getBoundingClientRect());
    else setOwner(null);
  });
  return owner ? (
    <div class="pve-tip" aria-hidden="true" ref={ref}>
      {owner.dataset.tip}
    </div>
  ) : null;
}
