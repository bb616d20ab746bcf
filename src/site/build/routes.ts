/**
 * Routes for pages that have no file in `content`. The source folder is the project root, so Astro does not find them
 * by itself.
 */
import type { AstroIntegration } from 'astro';

export function siteRoutes(): AstroIntegration {
  return {
    name: 'quorate-routes',
    hooks: {
      'astro:config:setup': ({ injectRoute }) => {
        injectRoute({ pattern: '/404', entrypoint: './src/site/routes/404.astro', prerender: true });
        injectRoute({
          pattern: '/[...locale]/questions/[file].json',
          entrypoint: './src/site/routes/questions.ts',
          prerender: true,
        });
        injectRoute({
          pattern: '/[...locale]/paper-labs.json',
          entrypoint: './src/site/routes/paper-labs.ts',
          prerender: true,
        });
        injectRoute({
          pattern: '/[...locale]/demo-steps/[version]/[file].bin',
          entrypoint: './src/site/routes/demo-steps.ts',
          prerender: true,
        });
        injectRoute({
          pattern: '/[...locale]/outline.json',
          entrypoint: './src/site/routes/outline.ts',
          prerender: true,
        });
        injectRoute({
          pattern: '/[...locale]/offline',
          entrypoint: './src/site/routes/offline.astro',
          prerender: true,
        });
        injectRoute({
          pattern: '/[...locale]/first-hour',
          entrypoint: './src/site/routes/first-hour.astro',
          prerender: true,
        });
        injectRoute({
          pattern: '/[...locale]/labs/[lab]',
          entrypoint: './src/site/routes/lab.astro',
          prerender: true,
        });
      },
    },
  };
}
