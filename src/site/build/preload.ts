/**
 * Adds preload links for a page's declared widgets, so that the browser requests all their scripts at once instead of one
 * import after the other. `finish-site.ts` calls it for every page; docs/code/performance.md shows the order of a start.
 */
import { languageFolder, splitLanguage } from '#i18n/language.ts';
import { inlineScript } from './bundle-script.ts';
import {
  type BuiltIsland,
  type ClientFiles,
  islandsOn,
  NEEDED_MODULES,
  pageScriptsOn,
} from './client-files.ts';
import { isSiteFile } from './declarations.ts';
import { reachable } from './graph.ts';

/** This many of the largest scripts are requested in the head, because they take longest. More would delay the style sheets. */
const LARGE_FILES = 2;

/** Blocks rendering until the page is parsed, or the browser lays out and paints it several times. */
const HOLD_PAINT = '<link rel="expect" href="#page-end" blocking="render">';
const PAGE_END = '<template id="page-end"></template>';

const scriptTag = async (name: string): Promise<string> =>
  `<script>${await inlineScript(`src/site/islands/${name}.ts`)}</script>`;

/** Returns a function that adds the preloads to the page at a path. */
export async function preloader(
  base: string,
  client: ClientFiles,
): Promise<(html: string, path: string) => string> {
  const [startPreloads, startFirstFigure, holdForLinkedWidget] = await Promise.all(
    ['start-preloads', 'start-first-figure', 'hold-for-linked-widget'].map(scriptTag),
  );
  const bytesOf = (file: string): number => client.scripts.get(file)?.bytes ?? 0;
  const withImports = (roots: readonly string[]): string[] =>
    [...reachable(roots, (file) => client.scripts.get(file)?.imports)].sort(
      (a, b) => bytesOf(b) - bytesOf(a),
    );

  return (html, path) => {
    const linkTo = (file: string): string => {
      if (file.endsWith('.js')) return `<link rel="modulepreload" href="${base}${file}">`;
      return `<link rel="preload" as="${file.endsWith('.css') ? 'style' : 'fetch'}" crossorigin href="${base}${file}">`;
    };
    const template = (name: string, files: readonly string[]): string =>
      `<template id="${name}-scripts">${[...new Set(files)].map(linkTo).join('')}</template>`;
    /** The scripts of declared modules, then the style sheets that importing them waits for, then declared data files. */
    const filesOf = (declared: readonly string[]): string[] => {
      const scripts = withImports(declared.filter((one) => !isSiteFile(one)).map(client.scriptOf));
      const styles = scripts.flatMap((file) => client.scripts.get(file)?.styles ?? []);
      const data = declared
        .filter(isSiteFile)
        .map((file) => languageFolder(splitLanguage(path).lang) + file.slice(1));
      return [...scripts, ...styles.filter((file) => !html.includes(file)), ...data];
    };
    const filesToStart = (islands: readonly BuiltIsland[]): string[] => {
      const needed = Array.from(html.matchAll(NEEDED_MODULES), ([, id = '']) => id);
      const late = filesOf([...islands.flatMap(({ widget }) => widget.preloads), ...needed]);
      const own = withImports(islands.flatMap(({ scripts }) => scripts));
      return [...late.slice(0, LARGE_FILES), ...own, ...late, ...withImports(pageScriptsOn(html))];
    };

    const islands = islandsOn(html, client);
    const { figures = [], eager = [] } = Object.groupBy(
      islands.filter(({ isEager }) => isEager),
      ({ widget }) => (widget.figureTopic ? 'figures' : 'eager'),
    );
    const linked = islands.find(({ widget, isEager }) => widget.anchor && !isEager);
    const [head, end]: [string[], string[]] = [[], []];
    for (const { scripts } of figures) {
      const runEarly = scripts.map((file) => `<script type="module" async src="${base}${file}"></script>`);
      head.push(...withImports(scripts).map(linkTo), ...runEarly, `${startFirstFigure}`);
    }
    if (linked?.widget.anchor)
      head.push(template(linked.widget.anchor, filesToStart([linked])), `${holdForLinkedWidget}`);
    if (eager.length > 0) {
      const files = filesToStart(eager);
      if (eager.some(({ widget }) => widget.preloads.length > 0))
        head.push(HOLD_PAINT, ...files.slice(0, LARGE_FILES).map(linkTo));
      for (const [name, modules] of eager.flatMap(({ widget }) => Object.entries(widget.lazy)))
        end.push(
          template(
            name,
            filesOf(modules).filter((file) => !files.includes(file)),
          ),
        );
      end.push(template('page', files));
    }
    if (linked || eager.length > 0) end.push(`${startPreloads}`, PAGE_END);
    return html
      .replace('</head>', () => `${head.join('')}</head>`)
      .replace('</body>', () => `${end.join('')}</body>`);
  };
}
