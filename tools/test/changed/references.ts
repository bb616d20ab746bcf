/** Finds what one script or style sheet uses: its imports, and the files that it names in a string. */
import { posix } from 'node:path';
import { parseSync, Visitor } from 'rolldown/utils';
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
const BUNDLED = /\.(tsx?|mjs|astro|css)$/;
const USES_FILES = /node:(fs|child_process|worker_threads)|import\.meta\.(glob|url|dirname)/;

/** The start of a path from the root, as in `labs/index.ts`, `./src/` or `{content,labs}/`. */
const FROM_ROOT = /^(\.\/)?\{?(src|labs|content|docs|public|tests|tools|\.ci|\.github)([/,}]|$)/;
/** A file or glob in the root, as in `README.md` or `*.{ts,mjs}`. */
const IN_ROOT = /^([\w*{},.-]*\.(md|json|ts|mjs|gitignore|\{[\w,]+\})|LICENSE[\w-]*|NOTICE)$/;
/** Code that opens no file uses `labs/lab-11` as a link, but `content/cards.yaml` only as a path. */
const DATA_FILE = /^content\/|^labs\/.*\.\w+$/;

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

/** The paths from the root that a string in the file `from` may mean. */
function pathsMeant(from: string, word: string, usesFiles: boolean): string[] {
  if (!usesFiles) return DATA_FILE.test(word) ? [word] : [];
  const fromRoot = FROM_ROOT.test(word) || IN_ROOT.test(word) ? [word.replace(/^\.\//, '')] : [];
  const relative = /^\.\.?\//.test(word)
    ? [posix.join(posix.dirname(from), word).replace(/^\.\/?$/, '')]
    : [];
  // A helper that puts any path behind the root gets that path from a string elsewhere.
  return [...fromRoot, ...relative].filter((path) => !path.startsWith(ANY_TEXT));
}

function namedFile(path: string): Reference {
  const isScript = BUNDLED.test(path) && !path.includes('*');
  return { kind: isScript ? 'start' : 'read', target: pathPattern(path) };
}

type Parsed = ReturnType<typeof parseSync>;

function staticImports(path: string, { module }: Parsed): Reference[] {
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
function dynamicImports(path: string, script: string, { module }: Parsed): Reference[] {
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
    const kinds: Reference['kind'][] = script.includes('?raw') ? ['import', 'read'] : ['import'];
    return kinds.map((kind) => ({ kind, target: pathPattern(target) }));
  });
}

function namedFiles(path: string, script: string, parsed: Parsed): Reference[] {
  const usesFiles =
    USES_FILES.test(script) || !/^(src|labs)\//.test(path) || path.startsWith('src/site/build/');
  // Most files name nothing, and walking their syntax trees would take several seconds.
  if (!usesFiles && !/['`](content|labs)\//.test(script)) return [];
  const { staticImports, staticExports, dynamicImports } = parsed.module;
  const importsAt = new Set(
    [...staticImports, ...dynamicImports, ...staticExports.flatMap(({ entries }) => entries)].map(
      ({ moduleRequest }) => moduleRequest?.start,
    ),
  );
  const strings = script.includes('import.meta.dirname') ? ['./'] : [];
  new Visitor({
    Literal: ({ value, start }) => typeof value === 'string' && !importsAt.has(start) && strings.push(value),
    TemplateLiteral: ({ quasis }) => strings.push(quasis.map(({ value }) => value.raw).join(ANY_TEXT)),
  }).visit(parsed.program);
  const isCommand = (text: string): boolean => text.startsWith('node ');
  // Without a file function, a single word such as `labs` is a key, and `../` no folder.
  const isVague = (word: string): boolean => !USES_FILES.test(script) && /^(\w+|[./]+)$/.test(word);
  return strings
    .flatMap((text) => (isCommand(text) ? text.split(' ') : text))
    .filter((word) => !/\s/.test(word) && !isVague(word))
    .flatMap((word) => pathsMeant(path, word, usesFiles))
    .map(namedFile);
}

export function scriptReferences(path: string, text: string): Reference[] {
  return scriptsOf(path, text).flatMap((script) => {
    const parsed = parseSync(path.replace(/\.astro$/, '.ts'), script);
    return [
      ...staticImports(path, parsed),
      ...dynamicImports(path, script, parsed),
      ...namedFiles(path, script, parsed),
    ];
  });
}

export function styleReferences(path: string, text: string): Reference[] {
  return [...text.matchAll(/@import ["'](.+?)["']/g)].flatMap(([, specifier = '']): Reference[] => {
    const target = resolveImport(path, specifier);
    return target ? [{ kind: 'import', target }] : [];
  });
}
