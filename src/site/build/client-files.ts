/** Records the client's built files for `finish-site.ts`, and finds those that a built page names. */
import type { Plugin } from 'vite';
import { componentsOf, readWidgets, type Widget } from './declarations.ts';
import { moduleId } from './graph.ts';
import type { SiteFiles } from './site-files.ts';

interface Script {
  readonly imports: readonly string[];
  readonly styles: readonly string[];
  readonly bytes: number;
  readonly modules: readonly string[];
}

/** File names are relative to the site's root. */
export interface ClientFiles {
  readonly scripts: ReadonlyMap<string, Script>;
  /** The script that an import of this source file or virtual module requests. */
  readonly scriptOf: (module: string) => string;
  /** The declared widgets by the scripts of their components. */
  readonly widgets: ReadonlyMap<string, Widget>;
}

export interface BuiltIsland {
  /** Its opening tag. */
  readonly tag: string;
  readonly widget: Widget;
  /** The scripts of its component and of the renderer. */
  readonly scripts: readonly string[];
  /** Whether it starts with the page. */
  readonly isEager: boolean;
}

/** Astro's element around an island: `<astro-island component-url="/_astro/Lab.js" client="load" …>`. */
const ISLAND = /<astro-island [^>]*>/g;
/** The file in such an attribute, or in `<script type="module" src="/_astro/page.js">`. */
const SCRIPT = /(?<=(?:-url|src)="[^"]*\/)_astro\/[^"]+/g;
const PAGE_SCRIPT = /<script type="module" src=[^>]*>/g;
/** With `data-needs="src/simulator/ceph/rules.ts"` on any element, a page adds a module to its widgets' preloads. */
export const NEEDED_MODULES = / data-needs="([^"]+)"/g;

export const pageScriptsOn = (html: string): string[] => html.match(PAGE_SCRIPT)?.join().match(SCRIPT) ?? [];

/** The page's islands that have a declaration. */
export function islandsOn(html: string, client: ClientFiles): BuiltIsland[] {
  return (html.match(ISLAND) ?? []).flatMap((tag) => {
    const scripts = tag.match(SCRIPT) ?? [];
    const widget = scripts.map((script) => client.widgets.get(script)).find(Boolean);
    return widget ? { tag, widget, scripts, isEager: tag.includes(' client="load"') } : [];
  });
}

/** A Vite plugin that passes the client's files to `onBuilt`. */
export function clientFilesPlugin(onBuilt: (client: ClientFiles) => void): Plugin {
  return {
    name: 'quorate-client-files',
    applyToEnvironment: ({ name }) => name === 'client',
    writeBundle(_options, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
      // A script that only re-exports a module is the one that its import asks for, so it comes last.
      const files = new Map([
        ...chunks.flatMap(({ moduleIds, fileName }) => moduleIds.map((id) => [id, fileName] as const)),
        ...chunks.map(({ facadeModuleId, fileName }) => [facadeModuleId, fileName] as const),
      ]);
      onBuilt({
        scripts: new Map(
          chunks.map(({ fileName, imports, code, moduleIds, viteMetadata }) => [
            fileName,
            {
              imports,
              styles: [...(viteMetadata?.importedCss ?? [])],
              bytes: code.length,
              modules: moduleIds,
            },
          ]),
        ),
        scriptOf(module) {
          const file = files.get(moduleId(module)) ?? files.get(`\0${module}`);
          if (!file) throw new Error(`A widget preloads ${module}, which no script imports.`);
          return file;
        },
        widgets: new Map(
          readWidgets().flatMap((widget) =>
            componentsOf(widget).map((component) => [files.get(moduleId(component)) ?? '', widget] as const),
          ),
        ),
      });
    },
  };
}

/** Lets Chromium compile a whole script in the background, instead of each function on the main thread when it is called. */
const COMPILE_HINT = '//# allFunctionsCalledOnLoad\n';

/** Adds that hint to scripts with components, most of whose functions run in the first render. Few of the simulator's do. */
export function withCompileHints(site: SiteFiles, { scripts }: ClientFiles): SiteFiles {
  const files = new Map(site);
  for (const [path, content] of site)
    if (scripts.get(path)?.modules.some((id) => id.endsWith('.tsx')))
      files.set(path, Buffer.concat([Buffer.from(COMPILE_HINT), content]));
  return files;
}
