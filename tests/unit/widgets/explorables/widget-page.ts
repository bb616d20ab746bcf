/** Operates a rendered explorable. It finds controls by their names itself, because `getByRole` is slow in happy-dom. */
import { act, cleanup, fireEvent, render } from '@testing-library/preact/pure';
import type { JSX } from 'preact';
import { expect, onTestFinished, vi } from 'vitest';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { nameOf, press, stubProperty } from '../../support/dom.ts';

type Name = string | RegExp;

const SUMMARY_DELAY_MS = 500;

const textOf = (element: Element | null) => (element?.textContent ?? '').replace(/\s+/g, ' ').trim();

function labelOf(control: HTMLElement): string {
  const label =
    control.closest('label') ?? (control.id ? document.querySelector(`[for="${control.id}"]`) : null);
  return nameOf(control.hasAttribute('aria-label') ? control : (label ?? control));
}

/** The first control whose name begins with this string, or matches this pattern. */
function find(selector: string, name: Name): HTMLInputElement {
  const controls = [...document.querySelectorAll<HTMLInputElement>(selector)];
  const matches = (text: string) => (typeof name === 'string' ? text.startsWith(name) : name.test(text));
  const found = controls.find((control) => matches(labelOf(control)));
  if (!found) throw new Error(`“${name}” is not among: ${controls.map(labelOf).join(' | ')}`);
  return found;
}

export const button = (name: Name) => find('button, [role="button"]', name);
export const field = (name: Name) => find('input[type="text"], textarea', name);
export const list = (name: Name) => find('select', name);
export const slider = (name: Name) => find('[type="range"]', name);

export const tick = (name: Name) => act(() => find('[type="checkbox"], [type="radio"]', name).click());
export const choose = (name: Name, value: string) => fireEvent.change(list(name), { target: { value } });

/** Moves a slider to one of its ends, or by a number of steps. */
export function slide(name: Name, to: 'min' | 'max' | number): void {
  const input = slider(name);
  const value = typeof to === 'string' ? input[to] : Number(input.value) + to * Number(input.step || 1);
  fireEvent.input(input, { target: { value } });
}

export function write(name: Name, value: string): void {
  const input = field(name);
  act(() => input.focus());
  fireEvent.input(input, { target: { value } });
}

export const leave = () => act(() => (document.activeElement as HTMLElement).blur());

export function unfold(): void {
  for (const details of document.querySelectorAll('details:not([open])')) {
    act(() => details.setAttribute('open', ''));
    fireEvent(details, new Event('toggle'));
  }
}

export function chooseInMenu(name: Name): void {
  // The DOM of these tests has no popovers.
  stubProperty(HTMLElement.prototype, 'showPopover', () => {});
  press(/^(More actions|Weitere Aktionen)/);
  press(name);
}

export const reset = () => chooseInMenu(/^(Reset|Zurücksetzen)$/);

/** The text of an element, once the summary has caught up with the input. Any white space becomes one space. */
export function shown(selector = '.widget'): string {
  act(() => void vi.advanceTimersByTime(SUMMARY_DELAY_MS));
  return textOf(document.querySelector(selector));
}

export const expectShown = (text: Name) => expect(shown()).toMatch(text);

let opened: JSX.Element;

/** Renders a widget as a lesson does, from a link with these settings if there are any. */
export function open(widget: JSX.Element, fragment = ''): void {
  cleanup();
  opened = widget;
  document.documentElement.dataset.lessonPage = '';
  onTestFinished(() => {
    cleanup();
    delete document.documentElement.dataset.lessonPage;
    adoptParts('');
  });
  adoptParts(fragment);
  render(widget);
}

export const reload = () => open(opened, location.hash);

/** Expects the same result after a reload, which keeps nothing but the link. */
export function expectLinkRestores(part = '.widget-happened'): void {
  const before = shown(part);
  expect(location.hash).not.toBe('');
  reload();
  expect(shown(part)).toBe(before);
}
