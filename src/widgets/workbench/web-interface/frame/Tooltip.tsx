/** Shows the `data-tip` of the element that is hovered, focused or tapped. Screen readers get it from that element. */
import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type Anchor, positionPopup } from '../tools/position.ts';

/** The hover delay for tooltips of enabled controls, so that they do not cover a list while the pointer crosses it. */
const DELAY_MS = 600;

/**
 * Chooses the tooltip's position. In a vertical list it goes beside its entry, so that the next entry stays readable.
 */
function anchorOf(owner: HTMLElement): Anchor {
  const { left, right, top, bottom } = owner.getBoundingClientRect();
  const isInVerticalList = owner.nextElementSibling?.getBoundingClientRect().left === left;
  return isInVerticalList ? { left: right, top, bottom: top } : { left, top, bottom };
}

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
    const leave = () => {
      clearTimeout(timer);
      setOwner((shown) => (shown?.matches(':focus') ? shown : null));
    };
    root.current?.addEventListener('mouseleave', leave, { signal: stop.signal });
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, []);
  useLayoutEffect(() => {
    if (!ref.current || !owner) return;
    if (owner.checkVisibility()) positionPopup(ref.current, anchorOf(owner));
    else setOwner(null);
  });
  return owner ? (
    <div class="pve-tip" aria-hidden="true" ref={ref}>
      {owner.dataset.tip}
    </div>
  ) : null;
}
