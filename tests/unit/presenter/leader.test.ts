import { expect, it, onTestFinished, vi } from 'vitest';
import { LeaderElection } from '#presenter/sync/leader.ts';

/** Stubs `BroadcastChannel` so that messages between windows arrive only when the returned function is called. */
function slowWindows(ids) {
  const channels = [];
  const queue = [];
  vi.useFakeTimers();
  vi.stubGlobal('addEventListener', () => {});
  vi.stubGlobal('crypto', { getRandomValues: () => [ids.shift()] });
  vi.stubGlobal(
    'BroadcastChannel',
    class {
      constructor() {
        channels.push(this);
      }
      postMessage(data) {
        for (const other of channels) if (other !== this) queue.push(() => other.onmessage({ data }));
      }
    },
  );
  onTestFinished(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });
  return () => {
    while (queue.length > 0) queue.shift()();
  };
}

it.each([
  [1, 2],
  [2, 1],
])('a busy window that reloads does not replace the window in use as the leader (%i, %i)', (...ids) => {
  const deliver = slowWindows(ids);
  const speaker = new LeaderElection('talk');
  vi.advanceTimersByTime(1000);
  speaker.claim();
  const audience = new LeaderElection('talk');
  vi.advanceTimersByTime(1000);
  expect(audience.isLeading.value).toBe(true);
  deliver();
  expect([speaker.isLeading.value, audience.isLeading.value]).toEqual([true, false]);
  expect(speaker.requests.value).toBe(2);
});
