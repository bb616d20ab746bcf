/** Runs axe without the work that cannot change its result. `axe-scan.spec.ts` compares that with a plain scan. */
import { readFileSync } from 'node:fs';
import type { CDPSession, Page } from '@playwright/test';
import type axe from 'axe-core';
import type { AxeResults, RunOptions } from 'axe-core';

declare global {
  interface Window {
    axe: typeof axe;
    scanDrawn: typeof scanDrawn;
  }
}

/** The minified build, which a page receives and compiles in half the time. */
const AXE_SOURCE = readFileSync('node_modules/axe-core/axe.min.js', 'utf8');

// The next five functions run in the page.

/** The elements that are rendered, and the topmost of those that nobody can see, hear or focus. */
function sortElements() {
  const drawn: Element[] = [document.body];
  const hidden: Element[] = [];
  for (const parent of drawn)
    for (const child of parent.children) {
      const isFolded = parent.matches('details:not([open])') && child.localName !== 'summary';
      (isFolded || getComputedStyle(child).display === 'none' ? hidden : drawn).push(child);
    }
  return { drawn, hidden };
}

/** The largest hidden parts whose content no rule reads. Labels, ids and media count even while they are hidden. */
function unreadParts(hidden: readonly Element[]): Element[] {
  const REFERENCES = ['aria-labelledby', 'aria-describedby', 'aria-errormessage', 'aria-owns'];
  const referring = REFERENCES.map((name) => `[${name}]`).join();
  const referenced = new Set(
    [...document.querySelectorAll(referring)].flatMap((element) =>
      REFERENCES.flatMap((name) => element.getAttribute(name)?.split(/\s+/) ?? []),
    ),
  );
  const partsOf = (element: Element): Element[] => {
    if (element.matches('label, title, audio, video') || referenced.has(element.id)) return [];
    const isRead = element.querySelector(`[id], label, audio, video, area, meta, ${referring}`);
    return isRead ? [...element.children].flatMap(partsOf) : [element];
  };
  return hidden.flatMap(partsOf);
}

/** The drawn elements at the height of the scanned part, with their ancestors. */
function elementsNear(within: string): Set<Element> {
  /** More than the 24 px that axe looks around a control. */
  const MARGIN_PX = 50;
  const boxes = sortElements().drawn.map((element) => ({ element, box: element.getBoundingClientRect() }));
  const scanned = boxes.filter(({ element, box }) => box.height > 0 && element.closest(within));
  const top = Math.min(...scanned.map(({ box }) => box.top)) - MARGIN_PX;
  const bottom = Math.max(...scanned.map(({ box }) => box.bottom)) + MARGIN_PX;
  const near = new Set<Element>();
  for (const { element, box } of boxes)
    if (box.bottom >= top && box.top <= bottom)
      for (let next = element; next && !near.has(next); next = next.parentElement) near.add(next);
  return near;
}

/** Ends each transition as soon as it starts, until `signal` aborts. Text that is half faded would lack contrast. */
function skipTransitions(signal: AbortSignal): void {
  const finishAll = () => {
    for (const animation of document.getAnimations())
      if (animation instanceof CSSTransition) animation.finish();
  };
  finishAll();
  addEventListener('transitionrun', finishAll, { signal });
}

/**
 * Most of a plain scan goes into copying hidden slides and folds, and into measuring every element of the page to find
 * what lies behind a text or beside a control. This one keeps the needless elements out of both steps.
 */
function scanDrawn(within: string | undefined, options: RunOptions): Promise<AxeResults> {
  const scanning = new AbortController();
  skipTransitions(scanning.signal);
  document.createTreeWalker = (root, kinds, filter) => {
    const near = root === document.body && elementsNear(within ?? 'body');
    const skipOthers = (element) => (near.has(element) ? NodeFilter.FILTER_ACCEPT : NodeFilter.FILTER_REJECT);
    return Document.prototype.createTreeWalker.call(document, root, kinds, near ? skipOthers : filter);
  };
  const unread = unreadParts(sortElements().hidden);
  for (const part of unread) Object.defineProperty(part, 'childNodes', { value: [], configurable: true });
  // The copy is complete when this call returns, so the page's own scripts never see an emptied part.
  const scan = window.axe.run(within ?? document, options);
  for (const part of unread) Reflect.deleteProperty(part, 'childNodes');
  return scan.finally(() => {
    Reflect.deleteProperty(document, 'createTreeWalker');
    scanning.abort();
  });
}

const SOURCE = [
  AXE_SOURCE,
  'axe.configure({ noHtml: true });',
  sortElements,
  unreadParts,
  elementsNear,
  skipTransitions,
  scanDrawn,
].join('\n');

const sessions = new WeakMap<Page, CDPSession>();

/** The page's one DevTools session. It stays attached, because detaching would end the emulation of print. */
export async function devToolsOf(page: Page): Promise<CDPSession> {
  const session = sessions.get(page) ?? (await page.context().newCDPSession(page));
  sessions.set(page, session);
  return session;
}

/** Gives the page `axe` and `scanDrawn`, unless it has them. */
export async function injectAxe(page: Page): Promise<void> {
  if (await page.evaluate(() => 'axe' in window)) return;
  // Unlike `page.evaluate`, this lets the browser reuse the code that it compiled for an earlier page.
  const session = await devToolsOf(page);
  await session.send('Runtime.evaluate', { expression: SOURCE });
}
