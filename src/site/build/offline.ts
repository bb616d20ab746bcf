/** Adds the service worker and the offline packs to the built site. */
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { offlinePacks } from '../offline/write-packs.ts';
import { bundleScript } from './bundle-script.ts';
import { readSite, writeSite } from './site-files.ts';

const WORKER = new URL('../offline/service-worker.ts', import.meta.url);

/** Creates the Astro integration. It must run after every integration that changes pages. */
export function offline(): AstroIntegration {
  return {
    name: 'quorate-offline',
    hooks: {
      'astro:build:done': async ({ dir, logger }) => {
        const root = fileURLToPath(dir);
        const packs = offlinePacks(readSite(root));
        writeSite(root, new Map([...packs, ['service-worker.js', await bundleScript(WORKER)]]));
        for (const [path, { length }] of packs)
          if (path.endsWith('.bin')) logger.info(`${path}: ${(length / 1e6).toFixed(2)} MB`);
      },
    },
  };
}
