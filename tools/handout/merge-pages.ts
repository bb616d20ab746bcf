/** Runs in the browser: merges the handout's pages into one document. */

/**
 * Adjusts heading levels to the course's structure and points internal links at anchors in the document. Links to
 * site pages outside the document become plain text.
 */
export function mergePages(): void {
  const articles = [...document.querySelectorAll('article')];
  const idOf = (address: string, anchor: string) => `${address.replaceAll('/', '-')}${anchor}`;
  const includedPaths = new Set(articles.map(({ dataset }) => dataset.address));

  const setHeadingLevel = (heading: Element, level: number) => {
    const other = document.createElement(`h${Math.min(level, 6)}`);
    other.append(...heading.childNodes);
    for (const { name, value } of heading.attributes) other.setAttribute(name, value);
    heading.replaceWith(other);
  };

  for (const article of articles) {
    const address = article.dataset.address ?? '';
    const shift = Number(article.dataset.level) - 1;
    for (const unwanted of article.querySelectorAll('footer, nav, .sl-anchor-link, .progress-notice'))
      unwanted.remove();
    for (const element of article.querySelectorAll('[id]')) element.id = idOf(address, element.id);
    article.id = idOf(address, '');
    for (const link of article.querySelectorAll('a[href]')) {
      const target = new URL(link.getAttribute('href') ?? '', `https://site${address}`);
      if (target.host !== 'site') continue;
      if (includedPaths.has(target.pathname)) {
        // Drop widget settings from the fragment, because they mean nothing in print.
        const anchor = decodeURIComponent(target.hash.slice(1).replace(/\?.*$/, ''));
        link.setAttribute('href', `#${idOf(target.pathname, anchor)}`);
      } else link.removeAttribute('href');
    }
    for (const heading of article.querySelectorAll('h1, h2, h3, h4, h5')) {
      setHeadingLevel(heading, Number(heading.tagName.slice(1)) + shift);
    }
    for (const details of article.querySelectorAll('details:not(.widget *)'))
      details.setAttribute('open', '');
  }

  // Every lesson with the live demo lists the same steps, so keep only the first list.
  const [, ...repeated] = document.querySelectorAll('.demo-steps');
  for (const steps of repeated) steps.remove();
}
