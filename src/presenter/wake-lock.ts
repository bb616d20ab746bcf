/** Keeps the screen on while a talk is open. Does nothing in browsers without the Wake Lock API. */
export function keepScreenAwake(): void {
  const requestLock = async () => {
    if (document.visibilityState !== 'visible' || !('wakeLock' in navigator)) return;
    // The request is refused on low battery, which must not stop the talk.
    await navigator.wakeLock.request('screen').catch(() => undefined);
  };
  // The browser releases the lock whenever the window is hidden.
  document.addEventListener('visibilitychange', requestLock);
  void requestLock();
}
