/**
 * Docks one workbench at a time beside a lesson's text, and keeps the reader's scroll position while the text
 * reflows.
 */
import { signal } from '@preact/signals';

/** The name of the docked workbench. */
export const docked = signal<string | undefined>(undefined);

const MARGIN_PX = 12;
let opener: HTMLElement | undefined;

const headerBottom = () => document.querySelector('header')?.getBoundingClientRect().bottom ?? 0;

function isInViewport(element: Element): boolean {
  const { top, bottom, height } = element.getBoundingClientRect();
  return height > 0 && bottom > headerBottom() && top < innerHeight;
}

/**
 * Docks the named workbench, or undocks the current one if `name` is undefined. Then scrolls so that `anchor` keeps
 * its position in the window, unless the dock is shown as a bottom sheet and would cover it there.
 */
function setDocked(name: string | undefined, anchor: Element | undefined): void {
  const before = anchor?.getBoundingClientRect().top ?? 0;
  const root = document.documentElement;
  docked.value = name;
  root.toggleAttribute('data-docked', name !== undefined);
  requestAnimationFrame(() => {
    if (!anchor) return;
    const { top, height } = anchor.getBoundingClientRect();
    const sheet = Number.parseFloat(getComputedStyle(root).scrollPaddingBottom) || 0;
    const isCovered = sheet > 0 && before + height > innerHeight - sheet;
    scrollBy({ top: top - (isCovered ? headerBottom() + MARGIN_PX : before), behavior: 'instant' });
  });
}

/** Docks the named workbench and marks `source`, the line whose Run button was pressed, as current. */
export function openDock(name: string, source?: HTMLElement): void {
  opener?.removeAttribute('aria-current');
  opener = source;
  source?.setAttribute('aria-current', 'step');
  setDocked(name, source);
}

/**
 * Undocks the workbench and keeps `anchor` at its position in the window. Without an `anchor`, the visible text stays
 * in place and the focus returns to the Run button.
 */
export function closeDock(anchor?: Element): void {
  if (docked.peek() === undefined) return;
  const candidates = [...(opener ? [opener] : []), ...document.querySelectorAll('.sl-markdown-content > *')];
  setDocked(undefined, anchor ?? candidates.find(isInViewport));
  opener?.removeAttribute('aria-current');
  const run = anchor ? undefined : opener?.querySelector('button');
  run?.focus({ preventScroll: true });
  // Tabbing to the workbench may have scrolled the button away, and a keyboard user has to see the focus.
  if (run?.matches(':focus-visible'))
    requestAnimationFrame(() => run.scrollIntoView({ block: 'nearest', behavior: 'instant' }));
}

/** Moves the keyboard focus to a workbench's terminal. */
export function focusTerminal(name: string): void {
  const field = document
    .getElementById(name)
    ?.querySelector<HTMLElement>('.term-entry input, .xterm textarea');
  field?.focus({ preventScroll: true });
}
