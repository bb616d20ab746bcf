/**
 * Routes for pages that have no file in `content`. The source folder is the project root, so Astro does not find them
 * by itself.
 */
import type { AstroIntegration } from 'astro';

/** The file below `src/site/` that answers each address. */
const ROUTES = {
  '/404': 'routes/404.astro',
  '/[...locale]/questions/[file].json': 'routes/questions.ts',
  '/[...locale]/paper-labs.json': 'routes/paper-labs.ts',
  '/[...locale]/demo-steps/[version]/[file].bin': 'routes/demo-steps.ts',
  '/[...locale]/outline.json': 'routes/outline.ts',
  '/[...locale]/offline': 'routes/offline.astro',
  '/[...locale]/first-hour': 'routes/first-hour.astro',
  '/[...locale]/labs/[lab]': 'routes/lab.astro',
  '/[...locale]/labs/[paperLab]': 'labs/PaperDesk.astro',
};

export function siteRoutes(): AstroIntegration {
  return {
    name: 'quorate-routes',
    hooks: {
      'astro:config:setup': ({ injectRoute }) => {
        for (const [pattern, file] of Object.entries(ROUTES))
          injectRoute({ pattern, entrypoint: `./src/site/${file}`, prerender: true });
      },
    },
  };
}
