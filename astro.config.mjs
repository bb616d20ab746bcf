import { satteri } from '@astrojs/markdown-satteri';
import starlight from '@astrojs/starlight';
import { defineConfig } from 'astro/config';
import { LANGUAGES, languageFolder } from './src/i18n/language.ts';
import { baseLinksPlugin } from './src/site/build/base-links.ts';
import { chunksPlugin } from './src/site/build/chunks.ts';
import { conclusionPlugin } from './src/site/build/conclusions.ts';
import { clientDirectives } from './src/site/build/directives.ts';
import { exerciseModules } from './src/site/build/exercises.ts';
import { finishSite } from './src/site/build/finish-site.ts';
import { generatedModulesPlugin } from './src/site/build/generated-modules.ts';
import { glossaryPlugin } from './src/site/build/glossary.ts';
import { importedStylesPlugin } from './src/site/build/imported-styles.ts';
import { katexPlugin } from './src/site/build/katex.ts';
import { lessonImports } from './src/site/build/lesson-imports.ts';
import { linksValidator } from './src/site/build/links-validator.ts';
import { nativeLayersPlugin } from './src/site/build/native-layers.ts';
import { noWrapPlugin } from './src/site/build/no-wrap.ts';
import { oldAnchorPlugins } from './src/site/build/old-anchors.ts';
import { preactIslands } from './src/site/build/preact.ts';
import { siteRoutes } from './src/site/build/routes.ts';
import { buildSettings } from './src/site/build/settings.ts';
import { slideModules } from './src/site/build/slides.ts';
import { starlightOptions } from './src/site/build/starlight-options.ts';
import { stripSlidesPlugin } from './src/site/build/strip-slides.ts';
import { tablePlugin } from './src/site/build/tables.ts';
import { watchData } from './src/site/build/watch-data.ts';
import { widgetImports } from './src/site/build/widget-imports.ts';
import { wrappers } from './src/site/build/wrappers.ts';
import { devProgress } from './tools/astro/dev-progress.ts';
import { buildProgress } from './tools/build/progress.ts';

/** The origin is for link previews, canonical links and the sitemap: `SITE=https://example.org npm run build`. */
const { base, origin: site } = buildSettings();

/** Written by a component, so that the validator does not see them; a unit test checks these links. */
const GLOSSARY_ANCHORS = LANGUAGES.map((lang) => `${base}${languageFolder(lang)}glossary/#*`);
/** The same holds for the checks of a guide. */
const CHECK_ANCHORS = '#check-*';
/** Routes of their own, which the validator cannot look into and rejects as link targets. */
const OWN_ROUTES = LANGUAGES.flatMap((lang) =>
  ['first-hour/', 'labs/build-dual-node/', 'labs/lab-10/'].map(
    (route) => `${base}${languageFolder(lang)}${route}`,
  ),
);

export default defineConfig({
  ...(site ? { site } : {}),
  base,
  srcDir: '.',
  trailingSlash: 'always',
  // Scoping must add no specificity, because the site's style sheets override rules of components.
  scopedStyleStrategy: 'where',
  // src/site/client/next-page/ does this.
  prefetch: false,
  markdown: {
    processor: satteri({
      features: { math: true, directive: true },
      mdastPlugins: [glossaryPlugin(base), baseLinksPlugin(base), katexPlugin],
      hastPlugins: [tablePlugin, conclusionPlugin, noWrapPlugin, ...oldAnchorPlugins],
    }),
  },
  vite: {
    plugins: [
      ...[wrappers, slideModules, exerciseModules].map(generatedModulesPlugin),
      stripSlidesPlugin(),
      lessonImports(),
      widgetImports(),
      nativeLayersPlugin(),
      chunksPlugin(),
      importedStylesPlugin(),
      watchData(),
    ],
    optimizeDeps: {
      // With the root as source folder, Astro would also scan tests, tools and built sites for dependencies.
      entries: ['!{tests,tools,dist,build}/**'],
      // The scan compiles some files without tsconfig.json, and would then look for React.
      rolldownOptions: { transform: { jsx: { importSource: 'preact' } } },
    },
    // Fonts stay files of their own: the policy allows none inside a style sheet.
    build: {
      chunkSizeWarningLimit: 600,
      assetsInlineLimit: (file) => (file.endsWith('.woff2') ? false : undefined),
      rolldownOptions: {
        onLog: (level, log, print) => {
          // Astro marks its own modules with a directive that the bundler does not know.
          if (log.code !== 'MODULE_LEVEL_DIRECTIVE') print(level, log);
        },
      },
    },
  },
  devToolbar: { enabled: false },
  integrations: [
    starlight({
      ...starlightOptions(),
      plugins: [linksValidator({ exclude: [...GLOSSARY_ANCHORS, CHECK_ANCHORS, ...OWN_ROUTES] })],
    }),
    siteRoutes(),
    clientDirectives(),
    preactIslands(),
    finishSite(base),
    buildProgress(),
    devProgress(),
  ],
});
