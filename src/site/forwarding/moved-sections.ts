/** Passes on a link to a section or widget that `content/old-anchors.yaml` places on another page. */
import { formatFragment, parseFragment, trimPunctuation } from '#widgets/ui/frame/fragment.ts';

function forward(): void {
  const { anchor, parts } = parseFragment(trimPunctuation(location.hash));
  const moved = [...document.querySelectorAll<HTMLElement>('[data-moved-to]')];
  const linked =
    moved.find(({ id }) => encodeURIComponent(id) === anchor) ?? moved.find(({ id }) => parts.has(id));
  if (!linked) return;
  const address = new URL(linked.dataset.movedTo ?? '', location.href);
  address.search = location.search;
  address.hash = formatFragment({ anchor: address.hash.slice(1), parts });
  location.replace(address);
}

export function followMovedSections(): void {
  forward();
  addEventListener('hashchange', forward);
}
