/** The page's shared live region. It has no name, because Orca would repeat that before each message. */
import { AnnouncementQueue, type Message } from './queue.ts';

/** A message stays so long, and then until the next action, because a screen reader may be far behind. */
const KEPT_MS = 7000;

let live: { readonly host: HTMLElement; readonly region: HTMLElement } | undefined;

/** Returns the region. Screen readers notice a message only if the region was in place before it. */
export function prepareLiveRegion(): HTMLElement {
  if (!live) {
    live = { host: document.createElement('quorate-announcer'), region: document.createElement('div') };
    live.host.className = 'sr-only';
    Object.assign(live.host.style, { position: 'fixed', top: '0' });
    live.region.setAttribute('aria-live', 'polite');
    // Messages repeat visible text, which code that searches the document must not find twice.
    live.host.attachShadow({ mode: 'closed' }).append(live.region);
  }
  // Everything outside a modal dialog or a full-screen element is inert.
  const parent = [...document.querySelectorAll(':modal:not(html)')].at(-1) ?? document.body;
  if (live.host.parentElement !== parent) parent.append(live.host);
  return live.region;
}

/** Speaks without waiting. This is for the echo of a key. */
export function announceNow(text: string): void {
  // A new element each time, because Orca skips a changed text that equals the previous one.
  const paragraph = Object.assign(document.createElement('p'), { textContent: text });
  prepareLiveRegion().append(paragraph);
  setTimeout(() => {
    for (const action of ['keydown', 'click', 'focusin'])
      addEventListener(action, () => paragraph.remove(), { capture: true, once: true });
  }, KEPT_MS);
}

const queue = new AnnouncementQueue(announceNow);

export const allowForKey = (): void => queue.allowForKey();

/** Speaks the latest message of a source once things have settled, together with those of other sources. */
export function announce(source: object, message: Message): void {
  prepareLiveRegion();
  queue.add(source, message);
}
