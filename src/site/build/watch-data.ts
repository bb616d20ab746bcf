/** Shows edits to data files in the dev server. Vite follows imports, but cannot know what a module reads with `node:fs`. */
import { matchesGlob, relative } from 'node:path';
import type { AstroUserConfig } from 'astro';

type VitePlugin = NonNullable<NonNullable<AstroUserConfig['vite']>['plugins']>[number];

/** Data files and the modules whose result depends on them, as globs from the project's root. */
const WATCHED = [
  { data: 'content/course.yaml', readers: 'src/site/course/course-map.ts' },
  { data: 'content/quizzes/**/*.yaml', readers: 'src/site/quizzes/{bank,pictures}.ts' },
  { data: 'content/audience-questions.yaml', readers: 'src/site/presenter/question-file.ts' },
  { data: 'content/cards.yaml', readers: 'src/site/quizzes/fact-cards.ts' },
  // Glossary terms are marked, and old anchors inserted, when a lesson is compiled.
  { data: 'content/{course,glossary,old-anchors}.yaml', readers: 'content/docs/**/*.mdx' },
  { data: 'labs/**/*.yaml', readers: 'src/site/exercises/catalog.ts' },
  { data: 'content/how-to/*', readers: 'content/docs/**/how-to/*.mdx' },
  { data: '{labs,content,content/docs,content/docs/*}/how-to/**', readers: 'src/site/how-to/files.ts' },
];

/** Adds a file's readers to its update. Astro then invalidates them and their importers, and reloads the page. */
export function watchData(): VitePlugin {
  return {
    name: 'quorate-watch-data',
    hotUpdate({ file, modules }) {
      const { config, moduleGraph } = this.environment;
      const matches = (path: string, glob: string) => matchesGlob(relative(config.root, path), glob);
      const globs = WATCHED.filter(({ data }) => matches(file, data)).map(({ readers }) => readers);
      if (globs.length === 0) return undefined;
      const readers = [...moduleGraph.fileToModulesMap]
        .filter(([path]) => globs.some((glob) => matches(path, glob)))
        .flatMap(([, ofFile]) => [...ofFile]);
      return [...modules, ...readers];
    },
  };
}
