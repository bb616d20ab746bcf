/** Marks the current section in a lesson's contents, and hides them while something wide passes beneath. */

const MAY_BE_WIDE = 'main :is(astro-island > *, figure, .table-frame, .wide):not(details:not([open]) *)';
/** A section is current once its heading has entered this upper part of the window. */
const READING_LINE = 0.3;

export function markCurrentSection(links: readonly HTMLAnchorElement[], line = READING_LINE): void {
  const current = links.findLast(({ hash }) => {
    const heading = document.getElementById(decodeURIComponent(hash.slice(1)));
    return heading?.checkVisibility() && heading.getBoundingClientRect().top < innerHeight * line;
  });
  for (const link of links) link.ariaCurrent = link === current ? 'location' : null;
}

function isCovered(contents: Element): boolean {
  const { left, top, bottom } = contents.getBoundingClientRect();
  return [...document.querySelectorAll(MAY_BE_WIDE)].some((element) => {
    const box = element.getBoundingClientRect();
    return box.right > left && box.top < bottom && box.bottom > top;
  });
}

export function followReading(): void {
  const contents = document.querySelector<HTMLDetailsElement>('.on-this-page details');
  if (!contents) return;
  const links = [...contents.querySelectorAll('a')];
  const wide = matchMedia('(width >= 72rem)');
  const update = (): void => {
    if (!wide.matches) return;
    markCurrentSection(links);
    contents.toggleAttribute('data-covered', isCovered(contents));
  };
  const openIfWide = (): void => {
    contents.open = wide.matches;
  };
  openIfWide();
  wide.addEventListener('change', openIfWide);
  addEventListener('scroll', update, { passive: true });
  new ResizeObserver(update).observe(document.body);
}
