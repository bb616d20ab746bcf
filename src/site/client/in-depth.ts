/** Opens the "In depth" sections and the figures' "More controls" that a link points into, by its anchor or by a widget's saved state. */
import { parseFragment, trimPunctuation } from '#widgets/ui/frame/fragment.ts';

const FOLDS = ':is(.in-depth, .live-more)';

function openLinkedSections(): void {
  const { anchor, parts } = parseFragment(trimPunctuation(location.hash));
  for (const element of document.querySelectorAll(`${FOLDS}:not([open]) [id]`)) {
    if (encodeURIComponent(element.id) !== anchor && !parts.has(element.id)) continue;
    element.closest(FOLDS)?.setAttribute('open', '');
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
