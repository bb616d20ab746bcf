/**
 * An inline script at the end of a page, which `build/preload.ts` adds. There the scripts download during the first
 * layout, instead of delaying the HTML and the style sheets.
 */
import { preload } from './preload-groups.ts';

export default function startPreloads(): void {
  const { preloads, linkedWidget } = document.documentElement.dataset;
  for (const group of ['page', preloads, linkedWidget]) preload(group);
  document.getElementById(linkedWidget ?? '')?.scrollIntoView();
}
