/** Lets a DOM test press buttons, and control what a browser would decide: time, visibility and read-only properties. */
import { act, fireEvent } from '@testing-library/preact/pure';
import { onTestFinished, vi } from 'vitest';

type Name = string | RegExp;

/** The label of a control, or else its text without the parts that are hidden from screen readers. */
export function nameOf(control: Element): string {
  const textOf = (node: Node): string => {
    if (!(node instanceof Element)) return node.nodeType === Node.TEXT_NODE ? node.textContent : '';
    return node.getAttribute('aria-hidden') === 'true' ? '' : [...node.childNodes].map(textOf).join('');
  };
  const name = control.getAttribute('aria-label') ?? [...control.childNodes].map(textOf).join('');
  return name.replace(/\s+/g, ' ').trim();
}

/** The first button with this name, or the first other control that `selector` finds. `getByRole` is far slower. */
export function named(name: Name, selector = 'button, [role="button"], summary'): HTMLInputElement {
  const controls = [...document.querySelectorAll<HTMLInputElement>(selector)];
  const matches = (text: string) => (typeof name === 'string' ? text === name : name.test(text));
  const found = controls.find((control) => matches(nameOf(control)));
  if (!found)
    throw new Error(`No "${selector}" is named ${name}. There are: ${controls.map(nameOf).join(' | ')}`);
  return found;
}

/** Moves the focus to the button with this name, and clicks it. It must not be hidden. */
export function press(name: Name, selector?: string): void {
  const button = named(name, selector);
  if (button.closest('[hidden]')) throw new Error(`The button ${name} is hidden.`);
  act(() => button.focus());
  fireEvent.click(button);
}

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
