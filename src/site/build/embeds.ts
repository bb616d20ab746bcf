/** Adds a standalone page for each embeddable widget, and the two embedding scripts, to the built site. */
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { buildEmbedPages } from '../embed/bare-pages.ts';
import { bundleScript } from './bundle-script.ts';
import { readSite, writeSite } from './site-files.ts';

const script = (name: string) => bundleScript(new URL(`../embed/${name}.ts`, import.meta.url));

/**
 * Creates the Astro integration. It must run after Starlight, so that search does not index these pages, and before
 * the Content Security Policy is written.
 */
export function embeds(base: string): AstroIntegration {
  return {
    name: 'quorate-embeds',
    hooks: {
      'astro:build:done': async ({ dir, logger }) => {
        const root = fileURLToPath(dir);
        const pages = buildEmbedPages(readSite(root), base);
        writeSite(
          root,
          new Map([...pages, ['embed.js', await script('host')], ['embed/frame.js', await script('frame')]]),
        );
        logger.info(`${pages.size} bare widget pages`);
      },
    },
  };
}
