/** Writes the search index of each language from the built pages. */
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { LANGUAGES, languageFolder } from '../../i18n/language.ts';
import { buildIndex } from '../search/build-index.ts';
import { INDEX_FILE } from '../search/index-file.ts';
import { readSite, writeSite } from './site-files.ts';

export function searchIndex(): AstroIntegration {
  return {
    name: 'quorate-search-index',
    hooks: {
      'astro:build:done': async ({ dir }) => {
        const root = fileURLToPath(dir);
        const site = readSite(root);
        for (const lang of LANGUAGES) {
          const index = Buffer.from(JSON.stringify(await buildIndex(site, lang)));
          writeSite(root, new Map([[languageFolder(lang) + INDEX_FILE, index]]));
        }
      },
    },
  };
}
