/** Gives each `*.dom.test.ts` fake timers, an empty page and fresh modules, and removes what it leaves on the window. */
import { cleanup, configure } from '@testing-library/preact/pure';
import { options } from 'preact';
import { afterAll, afterEach, beforeEach, vi } from 'vitest';
import { FakeIntersectionObserver } from './dom.ts';
import { WAIT_MS } from './long-waits.ts';

configure({ asyncUtilTimeout: WAIT_MS });

let listenerCalls = [];
let observers = [];

beforeEach(() => {
  // IndexedDB and the zip libraries schedule their work with these.
  vi.useFakeTimers({ toNotFake: ['setImmediate', 'clearImmediate', 'nextTick', 'queueMicrotask'] });
  // Effects wait for a paint, which never comes on the clock of a test that has ended. Preact would queue all later
  // effects behind them, unless it gets a new scheduler.
  options.requestAnimationFrame = (runEffects) => requestAnimationFrame(() => setTimeout(runEffects));
  vi.stubGlobal('IntersectionObserver', FakeIntersectionObserver);
  for (const name of ['localStorage', 'sessionStorage']) vi.stubGlobal(name, new Storage());
  listenerCalls = [window, document].map((target) => [
    target,
    vi.spyOn(target, 'addEventListener').mock.calls,
  ]);
  observers = vi.spyOn(MutationObserver.prototype, 'observe').mock.contexts;
  history.replaceState(null, '', '/');
});

afterEach(async () => {
  cleanup();
  for (const [target, calls] of listenerCalls) for (const call of calls) target.removeEventListener(...call);
  // Unlike a browser, happy-dom keeps an observer, and with it the whole page, after its element is gone.
  for (const observer of observers) observer.disconnect();
  FakeIntersectionObserver.active.clear();
  document.body.replaceWith(document.createElement('body'));
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  // Its caches are weak references, which are only released once the event loop has turned.
  await new Promise((done) => setImmediate(done));
});

// Test files share a process. Modules keep the state of their page, such as its address, so each file loads them anew.
afterAll(async () => {
  await vi.dynamicImportSettled();
  vi.resetModules();
});
