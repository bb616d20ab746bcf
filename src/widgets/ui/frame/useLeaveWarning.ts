import { useEffect } from 'preact/hooks';

/** Makes the browser ask before it leaves the page. */
export function useLeaveWarning(hasUnsavedWork: boolean): void {
  useEffect(() => {
    if (!hasUnsavedWork) return undefined;
    const confirmLeaving = (event: Event): void => event.preventDefault();
    addEventListener('beforeunload', confirmLeaving);
    return () => removeEventListener('beforeunload', confirmLeaving);
  }, [hasUnsavedWork]);
}
