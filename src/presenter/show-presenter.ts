/** Puts the presenter's name, company, contact and logo on the slides. */
import { fitText } from './fit-text.ts';
import { storedPresenter } from './presenter.ts';

/** Low enough for a pasted paragraph, because a detail is never cut. */
const SMALLEST = 0.1;
const SMALLEST_UNBROKEN = 0.6;
/** A mail address and a phone number each get their own line. */
const CONTACT_SEPARATOR = /\s[·•|]\s|[,;]\s/;
const PLACES = '[data-presenter="name"], [data-presenter="contact"]';

/** What a place says while the presenter has entered nothing. */
const defaults = new WeakMap<Element, string>();

function fitDetails(frame: Element): void {
  for (const place of frame.querySelectorAll<HTMLElement>(PLACES)) {
    // A mail address reads better in smaller letters than broken in two.
    place.style.overflowWrap = 'normal';
    fitText(place, SMALLEST_UNBROKEN, true);
    place.style.overflowWrap = 'anywhere';
    if (Number(place.style.getPropertyValue('--fit')) < SMALLEST_UNBROKEN + 0.05) fitText(place, SMALLEST);
  }
}

/** A hidden slide has no size, so its details are fitted when it appears. */
let appearances: ResizeObserver | undefined;

function fill(place: HTMLElement, lines: readonly string[]): void {
  if (!defaults.has(place)) defaults.set(place, place.textContent);
  const spans = lines
    .filter((line) => line.trim() !== '')
    .map((textContent) => Object.assign(document.createElement('span'), { textContent }));
  place.replaceChildren(...spans);
  if (spans.length === 0) place.textContent = defaults.get(place) ?? '';
  const frame = place.closest('.slide-frame');
  if (!frame) return;
  fitDetails(frame);
  appearances ??= new ResizeObserver((entries) => {
    for (const { target } of entries) fitDetails(target);
  });
  appearances.observe(frame);
}

/** @param deckLogo The logo that an own deck brings along. It takes the place of the presenter's. */
export function showPresenterDetails(deckLogo?: string): void {
  const { name, company, contact, logo } = storedPresenter();
  for (const place of document.querySelectorAll<HTMLElement>(PLACES))
    fill(place, place.dataset.presenter === 'name' ? [name, company] : contact.split(CONTACT_SEPARATOR));
  const src = deckLogo ?? logo;
  for (const footer of document.querySelectorAll('.slide .slide-foot')) {
    const shown = footer.querySelector('.slide-logo');
    if (shown?.getAttribute('src') === src) continue;
    shown?.remove();
    if (src) footer.append(Object.assign(new Image(), { src, alt: '', className: 'slide-logo' }));
  }
}
