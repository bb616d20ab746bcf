/**
 * An inline script in the head, after the preloads of a widget that declares an `anchor`. A link to that anchor starts the
 * widget at once. The browser itself would first paint the top of the lesson, which starts the figures there.
 */
import { holdPaintUntil, isNewVisit } from './preload-groups.ts';

export default function holdForLinkedWidget(): void {
  const [anchor] = location.hash.slice(1).split('?');
  if (document.currentScript?.previousElementSibling?.id !== `${anchor}-scripts` || !isNewVisit()) return;
  document.documentElement.dataset.linkedWidget = anchor;
  holdPaintUntil('page-end');
}
