/** The steps that follow Astro's pages. They work in memory, so that each file is read once and written once. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { forwardingPages } from '../forwarding/pages.ts';
import { readSearchFile } from '../search/search-file.ts';
import { type ClientFiles, clientFilesPlugin, withCompileHints } from './client-files.ts';
import { withPolicy } from './csp.ts';
import { embedFiles, withEmbedMarks } from './embeds.ts';
import { offlineFiles } from './offline.ts';
import { splitByLanguage, type TextFile, textPlaceholdersPlugin } from './page-language.ts';
import { withNeededStyles } from './page-styles.ts';
import { preloader } from './preload.ts';
import { withoutRepeatedStyles } from './repeated-styles.ts';
import { searchIndexFiles } from './search-index.ts';
import { mapPages, readSite, type SiteFiles, writeSite } from './site-files.ts';
import { emptyStyleGraph, styleGraphPlugin } from './style-graph.ts';

function writeChanges(root: string, before: SiteFiles, after: SiteFiles): void {
  for (const path of before.keys()) if (!after.has(path)) rmSync(join(root, path));
  writeSite(root, new Map([...after].filter(([path, content]) => before.get(path) !== content)));
}

/** Adds files to the site. Later steps depend on the order of the paths, so it is that of `readSite`. */
const merged = (...parts: readonly SiteFiles[]): SiteFiles =>
  new Map(parts.flatMap((part) => [...part]).sort(([a], [b]) => (a < b ? -1 : Number(a > b))));

/** Creates the Astro integration. It must follow every other one that changes pages. */
export function finishSite(base: string): AstroIntegration {
  const clientFiles = Promise.withResolvers<ClientFiles>();
  const styles = emptyStyleGraph();
  const texts = new Map<string, TextFile>();
  return {
    name: 'quorate-finish',
    hooks: {
      'astro:config:setup': ({ updateConfig }) => {
        updateConfig({
          vite: {
            plugins: [
              clientFilesPlugin(clientFiles.resolve),
              styleGraphPlugin(styles),
              textPlaceholdersPlugin(texts),
            ],
          },
        });
      },
      // The search index is made last, so a mistake in its file would otherwise show only after all pages.
      'astro:build:start': () => void readSearchFile(),
      'astro:build:done': async ({ dir, logger }) => {
        const root = fileURLToPath(dir);
        const built = readSite(root);
        const client = await clientFiles.promise;
        const split = splitByLanguage(withCompileHints(built, client), texts);
        const withPreloads = await preloader(base, client);
        const finish = (html: string, path: string) =>
          withPolicy(split.linkScripts(withPreloads(html, path), path));
        const marked = mapPages(split.site, (html) =>
          withEmbedMarks(withoutRepeatedStyles(html, client), client),
        );
        const styled = withNeededStyles(marked, base, styles);
        const pages = mapPages(styled, finish);
        const forwarding = mapPages(await forwardingPages(base), withPolicy);
        const course = merged(pages, forwarding, await searchIndexFiles(pages));
        const [offline, embeds] = await Promise.all([offlineFiles(course), embedFiles(styled, base)]);
        writeChanges(root, built, merged(course, offline, mapPages(embeds, finish)));
        for (const [path, { length }] of offline)
          if (path.endsWith('.bin')) logger.info(`${path}: ${(length / 1e6).toFixed(2)} MB`);
      },
    },
  };
}
