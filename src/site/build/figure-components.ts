/**
 * Gives each `src/widgets/figures/FOLDER/NameFigures.tsx` the component `src/site/figures/NameFigure.astro`, unless
 * that file exists. Astro finds an island only by a static import, so the bundler gets a copy of `QuorumFigure.astro`
 * that imports the other figures.
 */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const FIGURES = fileURLToPath(new URL('../../widgets/figures/', import.meta.url));
const COMPONENTS = fileURLToPath(new URL('../figures/', import.meta.url));
const TEMPLATE = join(COMPONENTS, 'QuorumFigure.astro');
const COMPONENT_PATH = /\/src\/site\/figures\/(\w+Figure)\.astro$/;

const withSlashes = (path: string): string => path.replaceAll('\\', '/');
const fileOf = (component: string): string => join(COMPONENTS, `${component}.astro`);

/** Component name → its figures' module, as in `PoolFigure` → `pool/PoolFigures.tsx`. */
function figureModules(): ReadonlyMap<string, string> {
  const modules = new Map<string, string>();
  for (const module of globSync('*/*Figures.tsx', { cwd: FIGURES }).map(withSlashes)) {
    const component = basename(module, 's.tsx');
    if (modules.has(component))
      throw new Error(`${modules.get(component)} and ${module} both define <${component}>. Rename one.`);
    modules.set(component, module);
  }
  return modules;
}

/** Component name → its path, whether or not a file lies there. */
export const figureComponents = (): ReadonlyMap<string, string> =>
  new Map([...figureModules().keys()].map((component) => [component, fileOf(component)]));

/** The source of the figure component at this path. Undefined if it is a file on disk, or no module defines it. */
export function generatedSource(path: string): string | undefined {
  const component = COMPONENT_PATH.exec(withSlashes(path))?.[1];
  const module = component && !existsSync(fileOf(component)) && figureModules().get(component);
  if (!module) return undefined;
  const topic = basename(module, 'Figures.tsx').replace(/([a-z\d])([A-Z])/g, '$1-$2');
  return readFileSync(TEMPLATE, 'utf8')
    .replace('quorum/QuorumFigures.tsx', module)
    .replace('topic="quorum"', `topic="${topic.toLowerCase()}"`);
}

export function figureComponentsPlugin() {
  return {
    name: 'quorate-figure-components',
    enforce: 'pre' as const,
    resolveId: {
      filter: { id: /Figure\.astro$/ },
      handler(source: string, importer = '') {
        const path = resolve(dirname(importer), source);
        return generatedSource(path) && withSlashes(join(COMPONENTS, basename(path)));
      },
    },
    load: { filter: { id: COMPONENT_PATH }, handler: generatedSource },
  };
}
