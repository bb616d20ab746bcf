import { parse } from 'node-html-parser';
import type { SiteFiles } from '#site/build/site-files.ts';

const ATTRIBUTES = ['href', 'src', 'component-url', 'renderer-url', 'data-engine', 'data-lesson'];

function urlsIn(path: string, text: string): string[] {
  if (path.endsWith('.css')) return [...text.matchAll(/url\(([^)"']+\.woff2)\)/g)].map(([, url]) => url);
  return parse(text)
    .querySelectorAll(ATTRIBUTES.map((name) => `[${name}]:not([data-operator-link])`).join())
    .flatMap((element) => ATTRIBUTES.flatMap((name) => element.getAttribute(name) ?? []))
    .filter((href) => href.includes('/'));
}

/** Maps every same-origin URL that a page or style sheet refers to, to one file that contains it. */
export function linksOf(site: SiteFiles, root: string): Map<string, string> {
  const links = new Map<string, string>();
  for (const [path, content] of site) {
    if (!/\.(html|css)$/.test(path)) continue;
    for (const href of urlsIn(path, content.toString())) {
      const url = new URL(href, root + path);
      if (url.origin === new URL(root).origin) links.set(url.origin + url.pathname, path);
    }
  }
  return links;
}
