/** Opens the "In depth" sections that a link points into, by its anchor or by a widget's saved state. */
import { parseFragment, trimPunctuation } from '../../widgets/ui/frame/fragment.ts';

function openLinkedSections(): void {
  const { anchor, parts } = parseFragment(trimPunctuation(location.hash));
  for (const element of document.querySelectorAll('.in-depth:not([open]) [id]')) {
    if (encodeURIComponent(element.id) !== anchor && !parts.has(element.id)) continue;
    element.closest('.in-depth')?.setAttribute('open', '');
    // Without an anchor nothing else would scroll, and the widget loads only once it is in view.
    if (!anchor) element.scrollIntoView();
  }
}

/**
 * Opens the linked sections now and whenever the URL fragment changes. Call it before `followAddress`, which scrolls
 * to the anchor.
 */
export function followInDepthLinks(): void {
  openLinkedSections();
  addEventListener('hashchange', openLinkedSections);
}
