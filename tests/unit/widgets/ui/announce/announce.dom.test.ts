import { expect, it, vi } from 'vitest';
import { announceNow, prepareLiveRegion } from '#widgets/ui/announce/announce.ts';

it.each(['keydown', 'click', 'focusin'])('keeps a message for some seconds, and then until a %s', (type) => {
  const act = () => document.body.dispatchEvent(new Event(type));
  announceNow('The cable is cut.');
  act();
  vi.advanceTimersByTime(600_000);
  expect(prepareLiveRegion().textContent).toBe('The cable is cut.');
  act();
  expect(prepareLiveRegion().textContent).toBe('');
});
