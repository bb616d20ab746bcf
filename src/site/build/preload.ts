/** Lets a full-page workbench, the practice page and a lesson's demo request all scripts at once, instead of one import after the other. */

import type { OutputBundle } from 'rolldown';
import { TOUR_FAMILIES } from '../../course/quiz/pictures/family.ts';
import { type Lang, languageFolder, splitLanguage } from '../../i18n/language.ts';
import { builtInCatalog, labSlug } from '../exercises/catalog.ts';
import { reachable } from './chunk-rules.ts';
import {
  CEPH_RULES,
  CLICK_RUNTIME,
  DEMO_RUNTIME,
  LAB_RUNTIME,
  moduleId,
  WORKBENCH_RUNTIME,
} from './chunks.ts';
import { exerciseModuleId } from './exercises.ts';
import { withEarlyFigure } from './first-figure.ts';
import type { SiteFiles } from './site-files.ts';

const WORKBENCH_PAGE = / data-workbench[^<>]* data-layout="page"/;
const EAGER_ISLAND = /<astro-island [^>]*client="load"[^>]*>/g;
/** Matches the live demo's island, except on a slide. */
const DEMO_ISLAND = /<astro-island (?![^>]*&quot;slide&quot;)[^>]*demo-steps\/[^>]*>/;
/** Matches a prepared World that has a Ceph cluster. */
const CEPH_WORLD = /"ceph":\{"[\w-]+":\{"fsid"/;
const ISLAND_SCRIPT = /(?<=(?:component|renderer)-url="[^"]*\/)_astro\/[^"]+/g;
const PAGE_SCRIPT = /(?<=<script type="module" src="[^"]*\/)_astro\/[^"]+/g;
const STYLE_SHEET = /<link rel="stylesheet" href="[^"]*\/(_astro\/[^"]+\.([\w-]{8})\.css)">/g;

/**
 * The number of largest scripts to request first. They take longest, and over HTTP/1.1 a browser has only six
 * connections.
 */
const LARGE_FILES = 2;

/** Lets Chromium compile a whole script in the background, instead of each function on the main thread when it is called. */
const COMPILE_HINT = '//# allFunctionsCalledOnLoad\n';
/**
 * Matches the components whose scripts get the compile hint, because most of their functions run during the first
 * render. Few of the simulator's functions do.
 */
const STARTUP_COMPONENT =
  /\/widgets\/(workbench|activities\/(lab|demo)|figures|ui\/(frame|live-figure))\/.*\.tsx$/;

/** The client's output. File names are relative to the site's root. */
interface ClientFiles {
  readonly scripts: Map<string, { readonly imports: readonly string[]; readonly bytes: number }>;
  readonly styleSheets: Set<string>;
  /** The script that contains each module. */
  readonly scriptOf: Map<string, string>;
  /** The scripts that get the compile hint. */
  readonly hinted: Set<string>;
}

/**
 * Activates the preceding template of preload links. It stands at the end of the page, so that the scripts download
 * during the first layout, instead of delaying the HTML and the style sheets.
 */
const ACTIVATE_PRELOADS = 'document.head.append(document.currentScript.previousElementSibling.content)';

/** Blocks rendering until the page is parsed, or the browser lays out and paints it several times. */
const HOLD_PAINT = '<link rel="expect" href="#page-end" blocking="render">';
const PAGE_END = '<template id="page-end"></template>';

/**
 * A link to a lesson's demo starts it like a full-page workbench. The browser itself would first paint the top of the
 * lesson, which starts the figures there, and scroll only after the page's scripts have run. After a reload or Back,
 * it restores the reader's position instead.
 */
const MARK_LINKED_DEMO =
  "if(/^#live-demo($|\\?)/.test(location.hash)&&performance.getEntriesByType('navigation')[0]?.type==='navigate')" +
  `{document.documentElement.dataset.demoStarting='';document.head.insertAdjacentHTML('beforeend','${HOLD_PAINT}')}`;
const START_LINKED_DEMO =
  "if('demoStarting' in document.documentElement.dataset){document.head.append(document.getElementById('live-demo-scripts').content);" +
  "document.getElementById('live-demo').scrollIntoView()}";

/**
 * Returns an inline script that activates the preceding template if the user is in Click mode. It
 * reads the preference saved by `workbench/input-mode.ts`. "Build a cluster" defaults to that mode.
 */
const clickModeScript = (isDefault: boolean): string =>
  `if((localStorage?.getItem('quorate-input-mode')??'${isDefault ? 'click' : 'type'}')==='click')${ACTIVATE_PRELOADS}`;

interface LazyModules {
  readonly always: readonly string[];
  readonly forClicks: readonly string[];
  readonly isClickDefault: boolean;
}

/** The modules that the page at `path` imports lazily, but needs before it can respond to input. */
function lazyModules(path: string, html: string): LazyModules {
  const { lang, rest } = splitLanguage(path);
  const lab = builtInCatalog().find(({ id, kind }) => kind === 'lab' && rest === `${labSlug(id)}/index.html`);
  const ofLab = lab ? [...LAB_RUNTIME.map(moduleId), exerciseModuleId(lab.folder, lang)] : [];
  const ofDemo = DEMO_ISLAND.test(html)
    ? [...DEMO_RUNTIME.map(moduleId), exerciseModuleId('live-demo', lang)]
    : [];
  const ofCeph = CEPH_WORLD.test(html) ? [moduleId(CEPH_RULES)] : [];
  const file = lab?.source.file;
  return {
    always: [...WORKBENCH_RUNTIME.map(moduleId), ...ofLab, ...ofDemo, ...ofCeph],
    forClicks: lab ? CLICK_RUNTIME.map(moduleId) : [],
    isClickDefault: file?.kind === 'lab' && file.guided === true,
  };
}

const withHeadAndEnd = (html: string, head: string, end: string): string =>
  html.replace('</head>', () => `${head}</head>`).replace('</body>', () => `${end}${PAGE_END}</body>`);

function withPreloads(
  html: string,
  base: string,
  { always, forClicks, isClickDefault }: LazyModules,
  { scripts, scriptOf }: ClientFiles,
): string {
  const fileOf = (id: string): string => {
    const script = scriptOf.get(id);
    if (!script) throw new Error(`No script contains ${id}, which a page should preload.`);
    return script;
  };
  const linkTo = (file: string): string => `<link rel="modulepreload" href="${base}${file}">`;
  const isPage = WORKBENCH_PAGE.test(html);
  const islands = (html.match(isPage ? EAGER_ISLAND : DEMO_ISLAND) ?? []).flatMap(
    (tag) => tag.match(ISLAND_SCRIPT) ?? [],
  );
  const bytesOf = (file: string) => scripts.get(file)?.bytes ?? 0;
  const withImports = (roots: readonly string[]) =>
    [...reachable(roots, (file) => scripts.get(file)?.imports)].sort((a, b) => bytesOf(b) - bytesOf(a));
  const late = withImports(always.map(fileOf));
  const files = [...late.slice(0, LARGE_FILES), ...withImports(islands), ...late];
  const preloaded = new Set([...files, ...withImports(html.match(PAGE_SCRIPT) ?? [])]);
  const links = [...preloaded].map(linkTo);
  // Without a link to the demo, `client:reached` adds the links to the page when it starts the island.
  if (!isPage)
    return withHeadAndEnd(
      html,
      `<template id="live-demo-scripts">${links.join('')}</template><script>${MARK_LINKED_DEMO}</script>`,
      `<script>${START_LINKED_DEMO}</script>`,
    );
  const more = withImports(forClicks.map(fileOf)).filter((file) => !preloaded.has(file));
  const end = [
    `<template id="page-scripts">${links.join('')}</template><script>${ACTIVATE_PRELOADS}</script>`,
    more.length > 0
      ? `<template>${more.map(linkTo).join('')}</template><script>${clickModeScript(isClickDefault)}</script>`
      : '',
  ];
  return withHeadAndEnd(html, HOLD_PAINT, end.join(''));
}

const DRAWING_MODULE = /\/pictures\/drawings\/([a-z-]+)\.tsx$/;
/** Activates the preload links of the family that a puzzle's link names, or else those of a newcomer's round. */
const PRELOAD_DRAWING =
  "document.head.append(document.getElementById('scene-'+(/~([a-z-]+)-ey/.exec(location.hash)?.[1]??'first'))?.content??'')";

function withPracticePreloads(html: string, lang: Lang, base: string, client: ClientFiles): string {
  const linksTo = (roots: readonly string[]): string[] =>
    [...reachable(roots, (file) => client.scripts.get(file)?.imports)].map(
      (file) => `<link rel="modulepreload" href="${base}${file}">`,
    );
  const dataLink = (name: string): string =>
    `<link rel="preload" as="fetch" crossorigin href="${base}${languageFolder(lang)}questions/${name}.json">`;
  // Importing a scene waits for the style sheet of the figures' player, whose script has the functions of time.
  const styles = [...client.styleSheets]
    .filter((file) => file.includes('/live-figure.'))
    .map((file) => `<link rel="preload" as="style" crossorigin href="${base}${file}">`);
  const links = linksTo((html.match(EAGER_ISLAND) ?? []).flatMap((tag) => tag.match(ISLAND_SCRIPT) ?? []));
  const scenes = [...client.scriptOf].flatMap(([id, file]) => {
    const family = DRAWING_MODULE.exec(id)?.[1];
    if (!family) return [];
    const own = linksTo([file])
      .filter((link) => !links.includes(link))
      .join('');
    const first = `<template id="scene-first">${own}${TOUR_FAMILIES.map(dataLink).join('')}</template>`;
    return [`<template id="scene-${family}">${own}</template>`, family === TOUR_FAMILIES[0] ? first : ''];
  });
  const always = [...links, ...styles, dataLink('pictures')].join('');
  const end = `${scenes.join('')}<template id="page-scripts">${always}</template><script>${ACTIVATE_PRELOADS};${PRELOAD_DRAWING}</script>`;
  return withHeadAndEnd(html, HOLD_PAINT, end);
}

/**
 * Removes duplicate style sheet links, which Astro emits if the server's and the client's chunk have different names.
 * Keeps the last link, with the client's file name, which dynamic imports request.
 */
function withoutRepeatedStyles(html: string, { styleSheets }: ClientFiles): string {
  const links = [...html.matchAll(STYLE_SHEET)];
  return html.replace(STYLE_SHEET, (link: string, _file: string, hash: string, index: number) => {
    const same = links.filter((other) => other[2] === hash);
    if (same.at(-1)?.index !== index) return '';
    return same.find(([, file = '']) => styleSheets.has(file))?.[0] ?? link;
  });
}

export const emptyClientFiles = (): ClientFiles => ({
  scripts: new Map(),
  styleSheets: new Set(),
  scriptOf: new Map(),
  hinted: new Set(),
});

/** A Vite plugin that records the client's output in `client`. */
export function clientFilesPlugin(client: ClientFiles) {
  return {
    name: 'quorate-client-files',
    applyToEnvironment: ({ name }: { readonly name: string }) => name === 'client',
    writeBundle(_options: unknown, bundle: OutputBundle) {
      for (const file of Object.values(bundle)) {
        if (file.fileName.endsWith('.css')) client.styleSheets.add(file.fileName);
        if (file.type !== 'chunk') continue;
        client.scripts.set(file.fileName, { imports: file.imports, bytes: file.code.length });
        if (file.moduleIds.some((id) => STARTUP_COMPONENT.test(id))) client.hinted.add(file.fileName);
        for (const id of file.moduleIds) if (!client.scriptOf.has(id)) client.scriptOf.set(id, file.fileName);
        // A script that only re-exports the module is the one that its import asks for.
        if (file.facadeModuleId) client.scriptOf.set(file.facadeModuleId, file.fileName);
      }
    },
  };
}

/** Returns the page at `path` with its preload links. */
export function preloadedPage(page: string, path: string, base: string, client: ClientFiles): string {
  const html = withEarlyFigure(withoutRepeatedStyles(page, client), (island) => {
    const own = island.match(ISLAND_SCRIPT) ?? [];
    const all = [...reachable(own, (file) => client.scripts.get(file)?.imports)];
    return { own: own.map((file) => base + file), all: all.map((file) => base + file) };
  });
  const { lang, rest } = splitLanguage(path);
  if (rest === 'practice/index.html') return withPracticePreloads(html, lang, base, client);
  const needsPreloads = WORKBENCH_PAGE.test(html) || DEMO_ISLAND.test(html);
  return needsPreloads ? withPreloads(html, base, lazyModules(path, html), client) : html;
}

export function withCompileHints(site: SiteFiles, { hinted }: ClientFiles): SiteFiles {
  const files = new Map(site);
  for (const [path, content] of site)
    if (hinted.has(path)) files.set(path, Buffer.concat([Buffer.from(COMPILE_HINT), content]));
  return files;
}
