/** Lets a DOM test control what a browser would decide: time, what is in view, and read-only properties. */
import { act } from '@testing-library/preact/pure';
import { onTestFinished, vi } from 'vitest';

export class FakeIntersectionObserver {
  static readonly active = new Set<FakeIntersectionObserver>();
  readonly targets = new Set<Element>();
  readonly callback;

  constructor(callback) {
    this.callback = callback;
    FakeIntersectionObserver.active.add(this);
  }

  observe(target: Element) {
    this.targets.add(target);
  }

  disconnect() {
    this.targets.clear();
  }
}

/** Tells the element's observers that this share of it is in view. */
export function setInView(target: Element, share = 1) {
  act(() => {
    for (const { targets, callback } of FakeIntersectionObserver.active)
      if (targets.has(target)) callback([{ target, isIntersecting: share > 0, intersectionRatio: share }]);
  });
}

const FRAME_MS = 16;

/** Lets time pass, and renders after each frame. */
export function playFrames(ms: number) {
  for (let left = ms; left > 0; left -= FRAME_MS)
    act(() => void vi.advanceTimersByTime(Math.min(left, FRAME_MS)));
}

/** Replaces a property until the test ends. */
export function stubProperty(object: object, name: string, value: unknown) {
  const original = Object.getOwnPropertyDescriptor(object, name);
  Object.defineProperty(object, name, { value, configurable: true, writable: true });
  onTestFinished(() => {
    if (original) Object.defineProperty(object, name, original);
    else Reflect.deleteProperty(object, name);
  });
}
