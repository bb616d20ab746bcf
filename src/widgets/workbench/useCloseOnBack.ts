import { useLayoutEffect } from 'preact/hooks';

/** Gives a full-window dialog its own history entry, so that Back closes it instead of leaving the page. */
export function useCloseOnBack(close: () => void): void {
  useLayoutEffect(() => {
    let hasEntry = true;
    const onBack = (): void => {
      hasEntry = false;
      close();
    };
    history.pushState(history.state, '');
    addEventListener('popstate', onBack);
    return () => {
      removeEventListener('popstate', onBack);
      if (hasEntry) history.back();
    };
  }, []);
}
