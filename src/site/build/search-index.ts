import { LANGUAGES, languageFolder } from '#i18n/language.ts';
import { buildIndex } from '../search/build-index.ts';
import { INDEX_FILE } from '../search/index-file.ts';
import type { SiteFiles } from './site-files.ts';

/** Returns the search index of each language, made from the built pages. */
export async function searchIndexFiles(site: SiteFiles): Promise<SiteFiles> {
  const files = new Map<string, Buffer>();
  for (const lang of LANGUAGES)
    files.set(languageFolder(lang) + INDEX_FILE, Buffer.from(JSON.stringify(await buildIndex(site, lang))));
  return files;
}
