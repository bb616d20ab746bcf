import { useEffect } from 'preact/hooks';

/** Makes the browser ask for confirmation before the user leaves a page with unsaved work. */
export function useLeaveWarning(hasUnsavedWork: boolean): void {
  useEffect(() => {
    if (!hasUnsavedWork) return undefined;
    const confirmLeaving = (event: Event): void => event.preventDefault();
    addEventListener('beforeunload', confirmLeaving);
    return () => removeEventListener('beforeunload', confirmLeaving);
  }, [hasUnsavedWork]);
}
