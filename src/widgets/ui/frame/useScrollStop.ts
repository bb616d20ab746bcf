/** What scrolls in its place is a stop of the Tab key: the arrow keys must reach what cannot be seen. */
import { type MutableRef, useEffect, useRef, useState } from 'preact/hooks';

interface ScrollStop<E extends HTMLElement> {
  readonly ref: MutableRef<E | null>;
  /** Undefined while everything fits: then there is nothing to stop for. */
  readonly tabIndex: 0 | undefined;
}

/** For an element that scrolls when its content is too large; it needs a label where its text does not tell what it is. */
export function useScrollStop<E extends HTMLElement>(): ScrollStop<E> {
  const ref = useRef<E>(null);
  const [isScrolling, setScrolling] = useState(true);
  const observer = useRef<ResizeObserver>();
  useEffect(() => {
    const { current } = ref;
    if (!current) return;
    observer.current ??= new ResizeObserver(([entry]) => {
      if (!entry) return;
      const { scrollWidth, clientWidth, scrollHeight, clientHeight } = entry.target;
      setScrolling(scrollWidth > clientWidth || scrollHeight > clientHeight);
    });
    // Observed anew with each drawing, it tells once the page is laid out; to ask now would lay it out an extra time.
    observer.current.unobserve(current);
    observer.current.observe(current);
  });
  useEffect(() => () => observer.current?.disconnect(), []);
  return { ref, tabIndex: isScrolling ? 0 : undefined };
}
