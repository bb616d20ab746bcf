import { useLayoutEffect, useState } from 'preact/hooks';

interface QueuedAction {
  readonly isQueued: boolean;
  request(): void;
}

/** Runs the action on request, or as soon as it is ready, so that a click during loading is not lost. */
export function useQueuedAction(isReady: boolean, action: () => void): QueuedAction {
  const [isQueued, setQueued] = useState(false);
  useLayoutEffect(() => {
    if (!isQueued || !isReady) return;
    setQueued(false);
    action();
  }, [isQueued, isReady]);
  return { isQueued, request: () => (isReady ? action() : setQueued(true)) };
}
