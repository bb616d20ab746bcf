/**
 * On a narrow screen, a delayed CSS transition resizes the task pane when the focus moves. If it ended during a
 * press, the click would land on another control. This pauses the delay while a pointer is down, and restarts it on
 * release. Returns a cleanup.
 */
export function delayResizeWhilePressed(taskPane: HTMLElement | null): () => void {
  const transitions = () => taskPane?.closest('[data-pane="guide"]')?.getAnimations() ?? [];
  let isPressed = false;
  const update = ({ type }: Event): void => {
    // A mouse moves the focus, and so starts the transition, after `pointerdown`.
    if (type === 'focusin' && !isPressed) return;
    isPressed = type === 'pointerdown' || type === 'focusin';
    for (const transition of transitions()) {
      transition.currentTime = 0;
      if (isPressed) transition.pause();
      else transition.play();
    }
  };
  const stop = new AbortController();
  for (const type of ['pointerdown', 'focusin', 'pointerup', 'pointercancel'])
    addEventListener(type, update, { capture: true, signal: stop.signal });
  return () => stop.abort();
}
