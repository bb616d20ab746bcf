/** An inline script in the head of a page with a figure on its first screen, which then answers before the rest has loaded. */
import { holdPaintUntil, isNewVisit } from './preload-groups.ts';

export default function startFirstFigure(): void {
  // No element has this id. Without the wait, each task before the hydration would queue behind another layout of the growing page.
  const hold = holdPaintUntil('first-figure');
  addEventListener('astro:hydrate', () => hold?.remove(), { capture: true });
  // For `figure-view.css`, unless the browser is about to scroll further down.
  const root = document.documentElement;
  root.toggleAttribute('data-starting', !location.hash && isNewVisit());
  addEventListener('load', () => root.removeAttribute('data-starting'));
}
