/** Gives each `*.dom.test.ts` fake timers and an empty page, and removes what it leaves on the window. */
import { cleanup } from '@testing-library/preact/pure';
import { afterEach, beforeEach, vi } from 'vitest';
import { FakeIntersectionObserver } from './dom.ts';

let listenerCalls = [];

beforeEach(() => {
  // IndexedDB and the zip libraries schedule their work with these.
  vi.useFakeTimers({ toNotFake: ['setImmediate', 'clearImmediate', 'nextTick', 'queueMicrotask'] });
  vi.stubGlobal('IntersectionObserver', FakeIntersectionObserver);
  for (const name of ['localStorage', 'sessionStorage']) vi.stubGlobal(name, new Storage());
  listenerCalls = [window, document].map((target) => [
    target,
    vi.spyOn(target, 'addEventListener').mock.calls,
  ]);
  history.replaceState(null, '', '/');
});

afterEach(() => {
  cleanup();
  for (const [target, calls] of listenerCalls) for (const call of calls) target.removeEventListener(...call);
  FakeIntersectionObserver.active.clear();
  document.body.replaceWith(document.createElement('body'));
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});
