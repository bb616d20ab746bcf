/** Leads the reader from a notice to the place where a name is entered. */
import { all } from '../entries/dom.ts';

const isInView = (place: Element): boolean =>
  !place.closest('[hidden], details:not([open])') && place.getClientRects().length > 0;

/**
 * Prefers a field that is in view, and then a command's placeholder, which opens the field below it.
 * @param reveal Opens the innermost part of the guide that hides an element.
 */
export function goToField(name: string, reveal: (target: Element) => void): void {
  const places = [...all(`[data-field="${name}"]`), ...all(`.own-command var[data-name="${name}"]`)];
  const place = places.find(isInView) ?? places.find((one) => !one.closest('[hidden=""]'));
  if (!place) return;
  for (let part: HTMLElement | null = place; part; part = part.parentElement) {
    if (part instanceof HTMLDetailsElement) part.open = true;
    if (part.matches('[hidden="until-found"]')) reveal(part);
  }
  if (place.matches('var')) place.click();
  else all('.input', place)[0]?.focus({ preventScroll: true });
  // The notice covers the bottom of the window.
  document.activeElement?.closest('.name-field')?.scrollIntoView({ block: 'start', behavior: 'instant' });
}
