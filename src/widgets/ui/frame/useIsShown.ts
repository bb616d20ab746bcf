import type { RefObject } from 'preact';
import { useEffect, useState } from 'preact/hooks';

/**
 * Whether the element, or its descendant matching `selector`, is visible: false while CSS hides it or the browser tab
 * is in the background. An element that is only scrolled out of view counts as shown, because screen readers still
 * read it.
 */
export function useIsShown(ref: RefObject<Element>, selector?: string): boolean {
  const [isShown, setShown] = useState(true);
  useEffect(() => {
    const element = selector ? ref.current?.querySelector(selector) : ref.current;
    if (!element) return undefined;
    const update = (): void => setShown(!document.hidden && element.checkVisibility());
    // Rendering within the observer's callback could resize the element again, which browsers report as an error.
    const observer = new ResizeObserver(() => setTimeout(update));
    observer.observe(element);
    document.addEventListener('visibilitychange', update);
    return () => {
      observer.disconnect();
      document.removeEventListener('visibilitychange', update);
    };
  }, []);
  return isShown;
}
