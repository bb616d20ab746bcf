import { useEffect, useState } from 'preact/hooks';

/**
 * State hook for whether the workbench with this element id covers the page; undefined until first set. Pressing
 * Escape or moving the focus outside ends full size.
 */
export function useFullSize(id: string): readonly [boolean | undefined, (isFullSize: boolean) => void] {
  const [isFullSize, setFullSize] = useState<boolean>();
  useEffect(() => {
    const element = document.getElementById(id);
    if (!isFullSize || !element) return undefined;
    const listeners = new AbortController();
    // The page behind must not get the focus while it is covered.
    const onFocus = ({ target }: FocusEvent): void => {
      if (target instanceof Node && !element.contains(target)) setFullSize(false);
    };
    // The terminal and the web interface have their own use for Escape.
    const onKey = (event: KeyboardEvent): void => {
      const isTaken = event
        .composedPath()
        .some((one) => one instanceof Element && one.matches('.term, .pve, dialog'));
      if (event.key === 'Escape' && !isTaken) setFullSize(false);
    };
    document.addEventListener('focusin', onFocus, listeners);
    document.addEventListener('keydown', onKey, listeners);
    return () => {
      listeners.abort();
      if (element.dataset.layout === 'embedded')
        element.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    };
  }, [isFullSize]);
  return [isFullSize, setFullSize];
}
