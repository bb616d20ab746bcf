/** Serves the modules that have no file, because the build writes them from other data. `astro.config.mjs` lists them. */
import { dirname, resolve } from 'node:path';
import type { Plugin } from 'vite';
import { moduleId } from './graph.ts';

/** A kind of generated module. An id is `virtual:NAME`, or the path that the module would have as a file. */
export interface GeneratedModules {
  /** Matches the ids of these modules, and the imports that lead to them. */
  readonly ids: RegExp;
  /** Returns false for a real file whose path matches `ids` too. */
  readonly has?: (id: string) => boolean;
  /** Returns a module's code. The dev server asks again when a file that was passed to `dependsOn` has changed. */
  readonly source: (id: string, dependsOn: (file: string) => void) => string | undefined;
  /** The dev server calls this for each changed file. It returns true if all of these modules must be generated again. */
  readonly onChange?: (file: string) => boolean;
}

/** The mark with which Vite keeps other plugins away from a virtual module. */
const VIRTUAL = '\0';

export function generatedModulesPlugin({
  ids,
  has = () => true,
  source,
  onChange,
}: GeneratedModules): Plugin {
  return {
    name: 'quorate-generated-modules',
    enforce: 'pre',
    resolveId: {
      filter: { id: ids },
      handler(imported, importer = '') {
        // Vite may resolve a module's own id once more.
        if (imported.startsWith(VIRTUAL)) return imported;
        if (imported.startsWith('virtual:')) return VIRTUAL + imported;
        const id = moduleId(resolve(dirname(importer), imported));
        return has(id) ? id : undefined;
      },
    },
    load: {
      filter: { id: ids },
      handler(marked) {
        const id = marked.replace(VIRTUAL, '');
        const code = has(id) ? source(id, (file) => this.addWatchFile(file)) : undefined;
        return code === undefined ? undefined : { code, map: null };
      },
    },
    hotUpdate({ file, modules }) {
      if (!onChange?.(file)) return undefined;
      const all = [...this.environment.moduleGraph.idToModuleMap];
      return [...modules, ...all.flatMap(([id, module]) => (ids.test(id) ? module : []))];
    },
  };
}
