/** Names the kinds of component that a page shows, so that a browser needs to scan each kind only once. */
import { globSync } from 'node:fs';
import { basename } from 'node:path';
import type { HTMLElement } from 'node-html-parser';
import { childrenOf, type ParsedPage } from './page.ts';

/** Each of these has browser tests of its own, which scan it. */
const WIDGETS = new Set(
  globSync('src/{presenter,widgets/{activities,explorables,figures,workbench}}/**/*.tsx').map((path) =>
    basename(path, '.tsx'),
  ),
);

/** `/_astro/Quiz.D3x1.en.js` gives `Quiz`. */
const moduleName = (url: string): string => basename(url).split('.')[0];

function componentsIn(element: HTMLElement): string[] {
  const { rawTagName: tag, attrs, classList } = element;
  const script = tag === 'script' ? attrs.src : attrs['component-url'];
  if (script) return WIDGETS.has(moduleName(script)) ? [] : [`script ${moduleName(script)}`];
  if ('hidden' in attrs || tag === 'template' || tag === 'noscript') return [];
  const styles = [...(attrs.style ?? '').matchAll(/([\w-]+):/g)].map(([, property]) => `style ${property}`);
  const classes = classList.value.filter((name) => !name.startsWith('astro-')).map((name) => `.${name}`);
  // Drawings and formulas count as a whole. The tests of the decks go through the slides.
  const isWhole = tag === 'svg' || classList.contains('katex') || classList.contains('slide');
  const isFolded = tag === 'details' && !('open' in attrs);
  const shown = childrenOf(element).filter(
    (child) => !isWhole && (!isFolded || child.rawTagName === 'summary'),
  );
  return [`<${tag}>`, ...classes, ...styles, ...shown.flatMap(componentsIn)];
}

/** The tags, classes, inline styles, scripts and islands that are neither hidden nor folded. */
export const componentsOf = ({ elements }: ParsedPage): ReadonlySet<string> =>
  new Set(componentsIn(elements.find(({ rawTagName }) => rawTagName === 'body')));
