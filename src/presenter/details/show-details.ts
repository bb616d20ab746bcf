/** Puts the presenter's name, company, contact, logo, colour and footer on the slides. */

import { fitText } from '../fit-text.ts';
import { showAccent } from './accent.ts';
import { type DeckLook, storedPresenter } from './stored-details.ts';

/** Low enough for a pasted paragraph, because a detail is never cut. */
const SMALLEST = 0.1;
const SMALLEST_UNBROKEN = 0.6;
/** A mail address and a phone number each get their own line. */
const CONTACT_SEPARATOR = /\s[·•|]\s|[,;]\s/;
const PLACES = '[data-presenter="name"], [data-presenter="contact"], [data-presenter="footer"]';

/** What a place says while the presenter has entered nothing. */
const defaults = new WeakMap<Element, string>();

/** Shrinks the details on a slide until they fit. A slide that is hidden has no size, and must be fitted again. */
export function fitDetails(frame: Element): void {
  for (const place of frame.querySelectorAll<HTMLElement>(PLACES)) {
    if (!place.hasChildNodes()) continue;
    // A mail address reads better in smaller letters than broken in two.
    place.style.overflowWrap = 'normal';
    fitText(place, SMALLEST_UNBROKEN, true);
    place.style.overflowWrap = 'anywhere';
    if (Number(place.style.getPropertyValue('--fit')) < SMALLEST_UNBROKEN + 0.05) fitText(place, SMALLEST);
  }
}

/** Fits a slide's details when it appears or is observed anew. Fitting at once would lay the deck out for each slide. */
let appearances: ResizeObserver | undefined;

function fill(place: HTMLElement, lines: readonly string[]): void {
  if (!defaults.has(place)) defaults.set(place, place.textContent);
  const spans = lines
    .filter((line) => line.trim() !== '')
    .map((textContent) => Object.assign(document.createElement('span'), { textContent }));
  place.replaceChildren(...spans);
  if (spans.length === 0) place.textContent = defaults.get(place) ?? '';
  const frame = place.closest('.slide-frame');
  if (frame) keepDetailsFitted(frame);
}

export function keepDetailsFitted(frame: Element): void {
  appearances ??= new ResizeObserver((entries) => {
    for (const { target } of entries) fitDetails(target);
  });
  appearances.unobserve(frame);
  appearances.observe(frame);
}

export function showPresenterDetails(deck: DeckLook = {}): void {
  const { name, company, contact, logo, accent, footer } = storedPresenter();
  const lines: Readonly<Record<string, readonly string[]>> = {
    name: [name, company],
    contact: contact.split(CONTACT_SEPARATOR),
    footer: [deck.footer ?? footer],
  };
  showAccent(deck.accent ?? accent);
  const src = deck.logo ?? logo;
  for (const foot of document.querySelectorAll('.slide .slide-foot')) {
    const shown = foot.querySelector('.slide-logo');
    if (shown?.getAttribute('src') === src) continue;
    shown?.remove();
    if (src) foot.append(Object.assign(new Image(), { src, alt: '', className: 'slide-logo' }));
  }
  for (const place of document.querySelectorAll<HTMLElement>(PLACES))
    fill(place, lines[place.dataset.presenter ?? ''] ?? []);
}
