/** Makes a scrollable element a tab stop, so that keyboard users can scroll it with the arrow keys. */
import { type MutableRef, useEffect, useRef, useState } from 'preact/hooks';

interface ScrollStop<E extends HTMLElement> {
  readonly ref: MutableRef<E | null>;
  /** The element's tab index; undefined while the content fits and no tab stop is needed. */
  readonly tabIndex: 0 | undefined;
}

/**
 * Returns a ref and a tab index for an element that may overflow. Give that element a label unless its text
 * identifies it.
 */
export function useScrollStop<E extends HTMLElement>(): ScrollStop<E> {
  const ref = useRef<E>(null);
  const [isScrollable, setScrollable] = useState(true);
  const observer = useRef<ResizeObserver>();
  useEffect(() => {
    const { current } = ref;
    if (!current) return;
    observer.current ??= new ResizeObserver(([entry]) => {
      if (!entry) return;
      const { scrollWidth, clientWidth, scrollHeight, clientHeight } = entry.target;
      setScrollable(scrollWidth > clientWidth || scrollHeight > clientHeight);
    });
    // Observe again after each render. The callback runs after layout, whereas measuring now would force an extra
    // one.
    observer.current.unobserve(current);
    observer.current.observe(current);
  });
  useEffect(() => () => observer.current?.disconnect(), []);
  return { ref, tabIndex: isScrollable ? 0 : undefined };
}

/** The attributes of a scroll stop without a role of its own, at which a screen reader would otherwise say nothing. */
export function namedStop(tabIndex: 0 | undefined, label: string) {
  return tabIndex === undefined ? {} : ({ tabIndex, role: 'group', 'aria-label': label } as const);
}
