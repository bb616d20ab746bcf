/**
 * Replaces an import from the entry module of widgets or figures by imports from the modules behind it. Tree shaking is
 * not enough: Astro picks a page's style sheets, and `chunks.ts` its chunks, by the import graph, where an entry module
 * leads to every control or drawing.
 */
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

const ENTRIES = ['src/widgets/authoring.ts', 'src/widgets/figures/authoring.ts'].map((file) => resolve(file));
const RE_EXPORT = /^export (?:type )?\{([^}]*)\} from '([^']+)'/gm;
const IMPORT = /\bimport\s*\{([^}]*)\}\s*from\s*['"](\.[^'"]*\/authoring\.ts)['"];?/g;

/** Splits `a, type B, c as d`, without the types. */
const valuesIn = (list: string): readonly string[] =>
  list
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '' && !item.startsWith('type '));

function modulesByName(entry: string): ReadonlyMap<string, string> {
  return new Map(
    [...readFileSync(entry, 'utf8').matchAll(RE_EXPORT)].flatMap(([, list = '', path = '']) =>
      valuesIn(list).map((name) => [name, resolve(dirname(entry), path).replaceAll('\\', '/')] as const),
    ),
  );
}

/** A name that the entry module lacks is left to the bundler to report. */
export function withDirectImports(code: string, file: string): string {
  return code.replace(IMPORT, (statement: string, list: string, path: string) => {
    const entry = resolve(dirname(file), path);
    if (!ENTRIES.includes(entry)) return statement;
    const modules = modulesByName(entry);
    const imports = valuesIn(list).map(
      (item) => `import { ${item} } from ${JSON.stringify(modules.get(item.replace(/\s.*/s, '')) ?? path)};`,
    );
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
