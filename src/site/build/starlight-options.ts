/** Starlight's settings: languages, sidebar, component overrides and styles. */

import type { StarlightUserConfig } from '@astrojs/starlight/types';
import { SPECULATION_RULES } from '../client/next-page/rules.ts';
import { ROUTE_LOCALES, siteTexts } from '../lang.ts';

/**
 * The order of styles, weakest first: Starlight and its code blocks, defaults for HTML elements, and the default look of
 * shared parts. Rules outside a layer beat all three. The line is in the head, so that it precedes every style sheet.
 */
const LAYER_ORDER = '@layer starlight, base, parts;';

/** Returns the Starlight configuration, except for its plugins. */
export function starlightOptions(): StarlightUserConfig {
  return {
    title: 'Quorate',
    defaultLocale: 'root',
    locales: Object.fromEntries(
      ROUTE_LOCALES.map(({ lang, locale }) => [
        locale ?? 'root',
        { label: siteTexts(lang)('language.name'), lang },
      ]),
    ),
    favicon: '/favicon.svg',
    routeMiddleware: './src/site/route-data.ts',
    // Sidebar.astro takes its links from navigation/sections.ts and the course file.
    sidebar: [],
    components: {
      Header: './src/site/navigation/Header.astro',
      LanguageSelect: './src/site/page/LanguageSelect.astro',
      Sidebar: './src/site/navigation/Sidebar.astro',
      PageTitle: './src/site/page/PageTitle.astro',
      Hero: './src/site/landing/Hero.astro',
      Footer: './src/site/page/Footer.astro',
      PageFrame: './src/site/page/PageFrame.astro',
    },
    head: [
      { tag: 'style', content: LAYER_ORDER },
      { tag: 'script', attrs: { type: 'speculationrules' }, content: SPECULATION_RULES },
      {
        tag: 'meta',
        attrs: { name: 'theme-color', content: '#fbfaf6', media: '(prefers-color-scheme: light)' },
      },
      {
        tag: 'meta',
        attrs: { name: 'theme-color', content: '#0f141b', media: '(prefers-color-scheme: dark)' },
      },
    ],
    customCss: [
      './src/site/styles/download-notice.css',
      ...[
        'tokens',
        'page',
        'header',
        'navigation',
        'tables',
        'lesson',
        'gloss',
        'question',
        'lab',
        'workbench',
        'print',
      ].map((name) => `./src/site/styles/${name}.css`),
    ],
    // The site has a search of its own.
    pagefind: false,
    credits: false,
    disable404Route: true,
    tableOfContents: false,
  };
}
