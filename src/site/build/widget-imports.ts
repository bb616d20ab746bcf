/**
 * Replaces an import from an entry module, such as `authoring.ts`, by imports from the modules behind it. Tree shaking is
 * not enough: Astro picks a page's style sheets, and `chunks.ts` its chunks, by the import graph, where an entry module
 * leads to every control, drawing or icon.
 */
import { readFileSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';

const ICONS = 'lucide-preact';
/** Captures the names and the path in `export { a, b as c } from './a.ts'`. */
const RE_EXPORT = /^export \{([^}]*)\} from '([^']+)'/gm;
/** The same for a named import from an `authoring.ts` or from the icons' package. */
const IMPORT = /\bimport\s*\{([^}]*)\}\s*from\s*['"]([.#][^'"]*\/authoring\.ts|lucide-preact)['"];?/g;

/** Splits `a, type B, c as d` into pairs of the original and the new name, without the types. */
const valuesIn = (list: string): (readonly [string, string])[] =>
  list
    .split(',')
    .map((item) => item.trim().split(/\s+/))
    .flatMap(([name = '', , alias = name]) => (['', 'type'].includes(name) ? [] : [[name, alias] as const]));

/** The file that `importer` means by `path`, which is relative or names a layer. */
const importedFile = (path: string, importer: string): string =>
  path.startsWith('#') ? resolve('src', path.slice(1)) : resolve(dirname(importer), path);

/** The export of another module behind each of an entry module's names. */
function originsIn(entry: string) {
  return new Map(
    [...readFileSync(entry, 'utf8').matchAll(RE_EXPORT)].flatMap(([, list = '', path = '']) =>
      valuesIn(list).map(([name, alias]) => [alias, { name, module: importedFile(path, entry) }] as const),
    ),
  );
}

let icons: ReturnType<typeof originsIn> | undefined;

/** A name that the entry module lacks is left to the bundler to report. */
export function withDirectImports(code: string, file: string, includesIcons = false): string {
  return code.replace(IMPORT, (statement: string, list: string, path: string) => {
    if (path === ICONS && !includesIcons) return statement;
    icons ??= originsIn(fileURLToPath(import.meta.resolve(ICONS)));
    const entry = importedFile(path, file);
    const origins = path === ICONS ? icons : originsIn(entry);
    const imports = valuesIn(list)
      .map(([name, alias]) => ({ name, module: entry, ...origins.get(name), alias }))
      // The order of imports decides that of style sheets, which must not depend on the imported names.
      .toSorted((a, b) => a.module.localeCompare(b.module, 'en'))
      .map(({ name, module, alias }) => {
        const from = module === entry ? path : `./${relative(dirname(file), module).replaceAll('\\', '/')}`;
        return `import { ${name} as ${alias} } from ${JSON.stringify(from)};`;
      });
    return imports.join(' ') + statement.replace(/[^\n]/g, '');
  });
}

export function widgetImports(): Plugin {
  return {
    name: 'quorate-widget-imports',
    enforce: 'pre',
    transform: {
      filter: {
        id: { include: /\/(src|labs)\/.*\.(tsx?|astro)$/, exclude: /node_modules/ },
        code: ['/authoring.ts', ICONS],
      },
      handler(code, id) {
        // The dev server and the pages' renderer load the icons as one package.
        const includesIcons = this.environment?.name === 'client' && this.environment.mode === 'build';
        return { code: withDirectImports(code, id, includesIcons), map: null };
      },
    },
  };
}
