/** Finds the files and folders that a script names in its strings, such as `readFileSync('content/course.yaml')`. */
import { posix } from 'node:path';
import { type ParseResult, Visitor } from 'rolldown/utils';
import { ANY_TEXT } from './path-pattern.ts';

/** A script with one of these opens files itself. */
const FILE_ACCESS = /node:(fs|child_process|worker_threads)|import\.meta\.(glob|url|dirname)/;

/** The start of a path from the root, as in `labs/index.ts`, `./src/` or `{content,labs}/`. */
const FROM_ROOT = /^(\.\/)?\{?(src|labs|content|docs|public|tests|tools|\.ci|\.github)([/,}]|$)/;
/** A file or glob in the root, as in `README.md` or `*.{ts,mjs}`. */
const IN_ROOT = /^([\w*{},.-]*\.(md|json|ts|mjs|gitignore|\{[\w,]+\})|LICENSE[\w-]*|NOTICE)$/;
/** `content/cards.yaml` or `labs/how-to/matrix.yaml`, but not the link `labs/lab-11`. */
const DATA_FILE = /^content\/|^labs\/.*\.\w+$/;
/** A word such as `labs`, or `../`. */
const VAGUE = /^(\w+|[./]+)$/;

/** All strings and templates but the imports. A command such as `node tools/build/run.ts` is split into its words. */
function stringsIn({ module, program }: ParseResult): string[] {
  const reExports = module.staticExports.flatMap(({ entries }) => entries);
  const imports = [...module.staticImports, ...module.dynamicImports, ...reExports];
  const importsAt = new Set(imports.map(({ moduleRequest }) => moduleRequest?.start));
  const strings: string[] = [];
  new Visitor({
    Literal: ({ value, start }) => typeof value === 'string' && !importsAt.has(start) && strings.push(value),
    TemplateLiteral: ({ quasis }) => strings.push(quasis.map(({ value }) => value.raw).join(ANY_TEXT)),
  }).visit(program);
  return strings
    .flatMap((text) => (text.startsWith('node ') ? text.split(' ') : text))
    .filter((word) => !/\s/.test(word));
}

/** The paths from the root that a string in the file `from` may mean. `./src/a.ts` may mean two. */
function pathsMeant(from: string, word: string): string[] {
  const fromRoot = FROM_ROOT.test(word) || IN_ROOT.test(word) ? [word] : [];
  const relative = /^\.\.?\//.test(word) ? [posix.join(posix.dirname(from), word)] : [];
  const paths = [...fromRoot, ...relative].map((path) => path.replace(/^\.(\/|$)/, ''));
  // A helper that puts any path behind the root gets that path from a string elsewhere.
  return paths.filter((path) => !path.startsWith(ANY_TEXT));
}

/** The less a script has to do with files, the more a string must look like a path. */
export function namedPaths(path: string, script: string, parsed: ParseResult): string[] {
  if (FILE_ACCESS.test(script)) {
    const ownFolder = script.includes('import.meta.dirname') ? ['./'] : [];
    return [...ownFolder, ...stringsIn(parsed)].flatMap((word) => pathsMeant(path, word));
  }
  // Tests, tools and the build hand paths to their helpers.
  const isProduct = /^(src|labs)\//.test(path) && !path.startsWith('src/site/build/');
  if (!isProduct)
    return stringsIn(parsed).flatMap((word) => (VAGUE.test(word) ? [] : pathsMeant(path, word)));
  // Walking the syntax trees of all other files would take several seconds.
  const mayNameData = /['`](content|labs)\//.test(script);
  return mayNameData ? stringsIn(parsed).filter((word) => DATA_FILE.test(word)) : [];
}
