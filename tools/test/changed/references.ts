/** Finds what one script or style sheet uses: its imports, and the files that it names in a string. */
import { posix } from 'node:path';
import { type ParseResult, parseSync } from 'rolldown/utils';
import { namedPaths } from './named-paths.ts';
import { ANY_TEXT, pathPattern } from './path-pattern.ts';

export interface Reference {
  /**
   * - `import`: the target's code runs with this file.
   * - `type`: only the type checker follows it.
   * - `start`: a script that is named in a string, and may be started or bundled.
   * - `read`: only the target's text matters, and not what it imports.
   */
  readonly kind: 'import' | 'type' | 'start' | 'read';
  readonly target: string | RegExp;
}

export const SCRIPT = /\.(tsx?|mjs|astro)$/;

/** The file that an import names, or undefined for a package. Virtual modules keep their name. */
export function resolveImport(from: string, specifier: string): string | undefined {
  const [path = ''] = specifier.split('?');
  if (path.startsWith('.')) return posix.join(posix.dirname(from), path);
  if (path.startsWith('#')) return path.startsWith('#content/') ? path.slice(1) : `src/${path.slice(1)}`;
  return /^virtual:|^astro:content$/.test(path) ? path : undefined;
}

/** An Astro component's scripts are its front matter and its `<script>` elements. */
function scriptsOf(path: string, text: string): string[] {
  if (!path.endsWith('.astro')) return [text];
  const blocks = text.matchAll(/^---\r?\n([\s\S]*?)^---|<script\b[^>]*(?<!\/)>([\s\S]*?)<\/script>/gm);
  const sources = [...text.matchAll(/<script\b[^>]*\bsrc="(\.[^"]+)"/g)].map(([, src]) => `import '${src}';`);
  return [...[...blocks].map(([, head, body]) => head ?? body ?? ''), ...sources];
}

function staticImports(path: string, { module }: ParseResult): Reference[] {
  const imports = module.staticImports.map(({ moduleRequest, entries }) => ({
    specifier: moduleRequest.value,
    isType: entries.length > 0 && entries.every(({ isType }) => isType),
  }));
  const reExports = module.staticExports
    .flatMap(({ entries }) => entries)
    .flatMap(({ moduleRequest, isType }) =>
      moduleRequest ? { specifier: moduleRequest.value, isType } : [],
    );
  return [...imports, ...reExports].flatMap(({ specifier, isType }): Reference[] => {
    const target = resolveImport(path, specifier);
    return target ? [{ kind: isType ? 'type' : 'import', target }] : [];
  });
}

/** `import('./a.ts')`, ``import(`./${name}.ts`)`` and `import.meta.glob('./*.ts')`. */
function dynamicImports(path: string, script: string, { module }: ParseResult): Reference[] {
  const requests = module.dynamicImports.map(({ moduleRequest: { start, end } }) => script.slice(start, end));
  const globs = [...script.matchAll(/import\.meta\.glob(?:<.*?>)?\(\s*(\[[^\]]*\]|'[^']*')/g)].flatMap(
    ([, patterns = '']) => patterns.match(/'[^']*'/g) ?? [],
  );
  return [...requests, ...globs].flatMap((request): Reference[] => {
    const written = /^['"`](.*)['"`]$/s.exec(request)?.[1];
    // A test that computes the path may load any module.
    if (written === undefined)
      return path.startsWith('tests/') ? [{ kind: 'start', target: /^(src|labs)\/.*\.tsx?$/ }] : [];
    const target = resolveImport(path, written.replace(/\$\{.*?\}/g, ANY_TEXT));
    if (!target) return [];
    if (!target.includes(ANY_TEXT) && !target.includes('*')) return [{ kind: 'import', target }];
    // A glob with the option `?raw` imports the files' text. It is not worth finding out which glob has it.
    const kinds: Reference['kind'][] = script.includes('?raw') ? ['import', 'read'] : ['import'];
    return kinds.map((kind) => ({ kind, target: pathPattern(target) }));
  });
}

/** A glob such as `src/*.ts` lists files to read them, while a single script or style sheet is usually run or bundled. */
function namedFile(path: string): Reference {
  const isRun = (SCRIPT.test(path) || path.endsWith('.css')) && !path.includes('*');
  return { kind: isRun ? 'start' : 'read', target: pathPattern(path) };
}

export function scriptReferences(path: string, text: string): Reference[] {
  return scriptsOf(path, text).flatMap((script) => {
    const parsed = parseSync(path.replace(/\.astro$/, '.ts'), script);
    return [
      ...staticImports(path, parsed),
      ...dynamicImports(path, script, parsed),
      ...namedPaths(path, script, parsed).map(namedFile),
    ];
  });
}

export function styleReferences(path: string, text: string): Reference[] {
  return [...text.matchAll(/@import ["'](.+?)["']/g)].flatMap(([, specifier = '']): Reference[] => {
    const target = resolveImport(path, specifier);
    return target ? [{ kind: 'import', target }] : [];
  });
}
