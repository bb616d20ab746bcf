/** Splits a pointer click into two frames: the pressed control is painted first, and the click's effect after it. */

const pending: (() => void)[] = [];

/** Applies the waiting clicks in order. Every later input calls this first, so that it cannot overtake them. */
export function flushClicks(): void {
  for (const apply of pending.splice(0)) apply();
}

/** Calls `apply` after the next paint, unless the control has gone by then. A key press applies at once. */
export function deferClick({ type, detail, currentTarget: control }: UIEvent, apply: () => void) {
  const pressed = control instanceof Element ? control : undefined;
  pending.push(() => {
    pressed?.removeAttribute('data-pressed');
    if (pressed?.isConnected !== false) apply();
  });
  if (type === 'click' && detail === 0) return flushClicks();
  pressed?.setAttribute('data-pressed', '');
  for (const input of ['pointerdown', 'keydown']) addEventListener(input, flushClicks, { capture: true });
  requestAnimationFrame(() => {
    // Where the browser has priorities, go ahead of the simulation's clock.
    if (typeof scheduler === 'undefined') setTimeout(flushClicks);
    else void scheduler.postTask(flushClicks, { priority: 'user-blocking' });
  });
}
