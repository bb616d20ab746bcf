/**
 * Replaces an import from the entry module of widgets or figures by imports from the modules behind it. Tree shaking is
 * not enough: Astro picks a page's style sheets, and `chunks.ts` its chunks, by the import graph, where an entry module
 * leads to every control or drawing.
 */
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

const ENTRIES = ['src/widgets/authoring.ts', 'src/widgets/figures/authoring.ts'].map((file) => resolve(file));
const RE_EXPORT = /^export (?:type )?\{([^}]*)\} from '([^']+)'/gm;
const IMPORT = /\bimport\s*\{([^}]*)\}\s*from\s*['"]([.#][^'"]*\/authoring\.ts)['"];?/g;

/** Splits `a, type B, c as d` into `['a', 'a']` and `['c', 'd']`. */
const valuesIn = (list: string) =>
  list
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '' && !item.startsWith('type '))
    .map((item) => [item.replace(/\s.*/s, ''), item.replace(/.*\s/s, '')] as const);

/** Each exported name with the module that defines it, and its name there. */
function originsIn(entry: string) {
  return new Map(
    [...readFileSync(entry, 'utf8').matchAll(RE_EXPORT)].flatMap(([, list = '', path = '']) => {
      const module = resolve(dirname(entry), path).replaceAll('\\', '/');
      return valuesIn(list).map(([name, exported]) => [exported, { name, module }] as const);
    }),
  );
}

/** A name that the entry module lacks is left to the bundler to report. */
export function withDirectImports(code: string, file: string): string {
  return code.replace(IMPORT, (statement: string, list: string, path: string) => {
    const entry = path.startsWith('#') ? resolve('src', path.slice(1)) : resolve(dirname(file), path);
    if (!ENTRIES.includes(entry)) return statement;
    const origins = originsIn(entry);
    const imports = valuesIn(list)
      .map(([name, local]) => ({ name, module: path, ...origins.get(name), local }))
      // The order of imports decides that of style sheets, which must not depend on the imported names.
      .toSorted((a, b) => a.module.localeCompare(b.module, 'en'))
      .map(({ name, local, module }) => `import { ${name} as ${local} } from ${JSON.stringify(module)};`);
    return imports.join(' ') + statement.replace(/[^\n]/g, '');
  });
}

export function widgetImports() {
  return {
    name: 'quorate-widget-imports',
    enforce: 'pre' as const,
    transform: {
      filter: { id: /\/src\/.*\.(tsx?|astro)$/, code: '/authoring.ts' },
      handler: (code: string, id: string) => ({ code: withDirectImports(code, id), map: null }),
    },
  };
}
