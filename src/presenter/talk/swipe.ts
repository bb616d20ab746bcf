/** Changes slides with a horizontal swipe on a touch screen. */
import type { Command } from './keys.ts';

export interface TouchPoint {
  readonly x: number;
  readonly y: number;
}

/** The minimum length of a swipe in CSS pixels. A shorter movement is a tap. */
const MIN_SWIPE_DISTANCE = 60;

/** Returns the command for a touch movement; undefined for a tap or a scroll. */
export function swipeOf(from: TouchPoint, to: TouchPoint): Command | undefined {
  const across = to.x - from.x;
  if (Math.abs(across) < MIN_SWIPE_DISTANCE || Math.abs(across) < 2 * Math.abs(to.y - from.y))
    return undefined;
  return across < 0 ? 'next' : 'back';
}

/**
 * Calls `act` for each swipe over a slide, except on its interactive widgets. Returns a function that removes the
 * listeners.
 */
export function onSwipe(act: (command: Command) => void): () => void {
  let from: TouchPoint | undefined;
  const touchOf = (event: TouchEvent): TouchPoint | undefined => {
    const [touch, ...others] = event.changedTouches;
    return touch && others.length === 0 ? { x: touch.clientX, y: touch.clientY } : undefined;
  };
  const onStart = (event: TouchEvent) => {
    const isOnSlide = event.target instanceof Element && event.target.closest('.slide-sheet') !== null;
    const isLive =
      event.target instanceof Element && event.target.closest('.widget, [data-workbench]') !== null;
    from = isOnSlide && !isLive && event.touches.length === 1 ? touchOf(event) : undefined;
  };
  const onEnd = (event: TouchEvent) => {
    const to = touchOf(event);
    const command = from && to ? swipeOf(from, to) : undefined;
    from = undefined;
    if (command) act(command);
  };
  addEventListener('touchstart', onStart, { passive: true });
  addEventListener('touchend', onEnd, { passive: true });
  return () => {
    removeEventListener('touchstart', onStart);
    removeEventListener('touchend', onEnd);
  };
}
