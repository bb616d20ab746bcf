/** Builds a standalone page for each embeddable widget, by cutting its island out of a built page. */

import { type HTMLElement, parse } from 'node-html-parser';
import { languageFolder, splitLanguage } from '#i18n/language.ts';
import { DEMO_HEIGHT } from '#widgets/activities/demo/embed-height.ts';
import type { SiteFiles } from '../build/site-files.ts';

const STYLE = `<style>
html{scroll-padding:0;scrollbar-gutter:auto}
body{display:flow-root;min-height:0;margin:0;background:var(--panel)}
main{padding:0}
main>*,main .widget{max-width:none!important;margin:0!important}
main astro-island:not([ssr]) .widget-stage{content-visibility:visible}
:root{--sl-nav-height:0px}
:root:has(.wb) body{display:flex;flex-direction:column;height:${DEMO_HEIGHT.narrow}px}
@media (width >= 34rem){:root:has(.wb) body{height:${DEMO_HEIGHT.wide}px}}
:root[data-embed-page] main:has(.wb){flex:1;padding:0;--workbench-height:100%}
.embed-credit{padding:.5rem .75rem;color:var(--muted);font-size:.8rem;line-height:1.4}
.embed-credit a{margin-inline-end:.5rem;color:var(--accent)}
</style>`;

/**
 * Ranks the pages from which a widget can be extracted; lower is better. A tool's own page is best. Labs and decks
 * are worst, because they wrap widgets in their own islands and styles.
 */
const rank = (path: string) =>
  /(^|\/)tools\//.test(path) ? 0 : /(^|\/)(labs|presenter)\//.test(path) ? 2 : 1;

function buildEmbedPage(
  html: string,
  page: HTMLElement,
  widget: HTMLElement,
  source: string,
  base: string,
): string {
  const markup = (elements: readonly (HTMLElement | null)[]) =>
    elements.map((element) => (element ? html.slice(...element.range) : '')).join('');
  // Drop the script that marks a lesson page, so that the widget shows its result at once.
  const head = page
    .querySelectorAll(
      'head > :is(meta[charset], meta[name=viewport], link[rel=stylesheet], link[rel*=icon], style, script:not([src]))',
    )
    .filter(({ rawText }) => !rawText.includes('dataset.lessonPage'));
  const astroRuntime = page
    .querySelectorAll('body :is(script:not([type]), style)')
    .filter(({ rawText }) => /self\.Astro|astro-island/.test(rawText) && !rawText.includes('first-views'));
  const views = `[data-first-views][data-name="${widget.getAttribute('data-embed')}"]`;
  const firstViews = page.querySelectorAll(`${views}, ${views} + script`);
  const heading = page.querySelector('h1')?.rawText;
  const credit = page.querySelectorAll('.credit > p:not(.footer-links)').map(({ innerHTML }) => innerHTML);
  return `<!doctype html><html lang="${page.querySelector('html')?.getAttribute('lang')}" data-theme="light" data-embed-page><head>
${markup(head)}<title>${widget.querySelector('.widget-title')?.rawText ?? heading} | Quorate</title>
<meta name="robots" content="noindex">${STYLE}<script src="${base}embed/frame.js"></script></head><body>
${markup([page.querySelector('#old-browser'), page.querySelector('#old-browser + script'), ...astroRuntime])}
<main class="sl-markdown-content"><h1 class="sr-only">Quorate</h1>${markup([widget.closest('astro-island'), ...firstViews])}</main>
<footer class="embed-credit"><a href="${base}${source.replace(/index\.html$/, '')}">Quorate · ${heading}</a>
${credit.join(' ')} ${markup(page.querySelectorAll('[data-operator-link]'))}</footer></body></html>`;
}

/** One page per widget ID and language, at `embed/<id>/`. */
export function buildEmbedPages(site: SiteFiles, base: string): SiteFiles {
  const pages = new Map<string, Buffer>();
  const sources = [...site]
    .filter(([path, content]) => path.endsWith('.html') && content.includes(' data-embed='))
    .sort(([a], [b]) => rank(a) - rank(b));
  for (const [source, content] of sources) {
    const html = content.toString();
    const page = parse(html);
    for (const widget of page.querySelectorAll('astro-island:not([data-no-embed]) [data-embed]')) {
      const path = `${languageFolder(splitLanguage(source).lang)}embed/${widget.getAttribute('data-embed')}/index.html`;
      if (!pages.has(path)) pages.set(path, Buffer.from(buildEmbedPage(html, page, widget, source, base)));
    }
  }
  return pages;
}
