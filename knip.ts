/**
 * The unused-code check. Patterns that end in `!` also apply to the second run (`--production`), which leaves
 * out the tests, so that it finds files that only a test imports.
 */
import { existsSync } from 'node:fs';
import type { KnipConfig } from 'knip';
import { componentsOf, readWidgets } from './src/site/build/declarations.ts';
import { lessonComponents, withImports } from './src/site/build/lesson-imports.ts';
import { starlightOptions } from './src/site/build/starlight-options.ts';

const components = new Map([...lessonComponents()].filter(([, file]) => existsSync(file)));
const declared = readWidgets()
  .filter(({ start }) => start)
  .flatMap((widget) => [...componentsOf(widget), widget.props, widget.presets, widget.noScript])
  .flatMap((reference) => reference?.split('#')[0] ?? []);
const layoutComponents = Object.values(starlightOptions().components ?? {});

const entry = [
  'astro.config.mjs',
  'content.config.ts',
  'src/authoring.ts',
  'src/widgets/authoring.ts',
  'src/widgets/figures/authoring.ts',
  'content/**/*.mdx',
  ...layoutComponents,
  'src/site/presenter/{Slide,Notes,Cue}.astro',
  'src/site/presenter/pictures/*.astro',
  // The build adds these to every guide.
  'src/site/how-to/tags/Guide{Step,Cases}.astro',
  'src/site/route-data.ts',
  'src/site/routes/*.{ts,astro}',
  'src/site/labs/PaperDesk.astro',
  'src/site/client/{reached-directive,island-renderer}.ts',
  'src/site/embed/{frame,host}.ts',
  'src/site/forwarding/script.ts',
  'src/site/lms/{launch,page}.ts',
  'src/site/offline/service-worker.ts',
  // Generated wrappers and inline scripts.
  ...declared,
  'src/site/figures/live/{FigureView.astro,player-props.ts}',
  'src/site/islands/{island-props,start-*,hold-for-linked-widget}.ts',
  'src/site/{client/head,labs/choose-first-view,quizzes/practice-link}.ts',
  'labs/**/checks.ts',
  'tools/*/run.ts',
  'src/cli/**/run.ts',
  // Named in the commands of the build and the test runner.
  'tools/build/{connect-store,precompute}.ts',
  'src/site/build/preact-server.ts',
  'tools/browser/serve-dist.ts',
  'tools/check/{no-dom/guard,oldest-browsers}.ts',
  'tools/test/{pack-from-git,*-times}.ts',
];

export default {
  entry: [...entry.map((pattern) => `${pattern}!`), 'tests/**/*.{ts,tsx}'],
  project: ['src/**/*.{ts,tsx,astro}!', 'labs/**/*.ts!', 'content/**/*.mdx!', 'tools/**/*.{ts,mjs}'],
  // These plugins would leave Astro's configuration, and with it the build's own code, out of the second run.
  astro: { config: [] },
  starlight: false,
  compilers: {
    // The imports that the build adds: a component counts as used only if a page shows it.
    mdx: (text: string) =>
      withImports(text, components)
        .match(/^import .+ from .+$/gm)
        ?.join('\n') ?? '',
  },
  ignoreBinaries: ['quorate'],
  // Starlight registers the MDX integration, an override uses `image-size`, and tests/fonts.conf names the fonts.
  ignoreDependencies: [
    '@astrojs/check',
    '@astrojs/mdx',
    'cspell',
    '@cspell/dict-de-de',
    'image-size',
    /fonts/,
  ],
  playwright: { config: ['playwright*.config.ts'] },
  ignoreExportsUsedInFile: { interface: true, type: true },
} satisfies KnipConfig;
