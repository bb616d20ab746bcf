/** Tells which of the slow checks of `npm run check` a change cannot affect. All other checks always run. */
import { filesOf, spread } from './graph.ts';
import type { Project } from './project.ts';
import { SCRIPT, scriptReferences } from './references.ts';
import { reachInUnitTests } from './unit-reach.ts';
import type { Change } from './work.ts';

const CHECK_SETUP =
  /^tools\/check\/|^(biome\.json|\.gitignore|knip\.ts|astro\.config\.mjs|content\.config\.ts)$/;

/** Windows takes 8,191 characters in a command. */
const LINTED_FILES_MAX = 80;

/** The type checker leaves out the tests, and takes the types of interface texts from their JSON files. */
const hasTypes = ({ path }: Change): boolean =>
  !path.startsWith('tests/') && /\.(tsx?|mjs|astro|json)$/.test(path);

function reachesComponent(changes: readonly Change[], { usersOf }: Project): boolean {
  const reach = spread(
    changes.filter(hasTypes).map(({ path }) => [path]),
    (file) => filesOf(usersOf(file), 'import', 'type'),
  );
  return [...reach.keys()].some((file) => /\.(astro|d\.ts)$/.test(file));
}

function changesImports({ path, before, after }: Change): boolean {
  if (!/^(src|labs|content\/i18n)\//.test(path)) return false;
  if (before === undefined || after === undefined) return true;
  const imports = (text: string): string =>
    scriptReferences(path, text)
      .map(({ target }) => target)
      .join();
  // The graph has no packages, as in `from 'preact'` or `import('zod')`.
  const packages = (text: string): string => String(text.match(/(?:from |import[ (])'[^.#'][^']*'/g));
  return SCRIPT.test(path) && (imports(before) !== imports(after) || packages(before) !== packages(after));
}

/** A page counts as using the components that it shows. */
function changesUse({ path, before = '', after = '' }: Change): boolean {
  const used = (mdx: string): string => [...new Set(mdx.match(/<[A-Z]\w*|^import .*/gm))].sort().join();
  return SCRIPT.test(path) || (path.endsWith('.mdx') && used(before) !== used(after));
}

/** The files to format and lint, which Biome does one by one. Empty means all. */
export function lintedFiles(changes: readonly Change[]): string[] {
  const paths = changes.flatMap(({ path, after }) => (after === undefined ? [] : path));
  const needsAll = changes.some(({ path }) => CHECK_SETUP.test(path));
  // The paths become part of a command line.
  const areSafe = paths.length <= LINTED_FILES_MAX && paths.every((path) => /^\w[\w./-]*$/.test(path));
  return needsAll || !areSafe ? [] : paths;
}

/** The names of the checks to leave out, as in `tools/check/run.ts`. */
export function skippedChecks(changes: readonly Change[], project: Project): string[] {
  if (changes.some(({ path }) => CHECK_SETUP.test(path))) return [];
  const reach = reachInUnitTests(changes, project);
  const isNeeded: Readonly<Record<string, boolean>> = {
    types: changes.some(hasTypes),
    'types of components': reachesComponent(changes, project),
    'layers and import cycles': changes.some(changesImports),
    'unused code': changes.some(changesUse),
    'files that only tests use': changes.some(changesUse),
    lessons: reach.has('tools/check/lesson-words.ts'),
    questions: reach.has('tools/check/quizzes.ts'),
    spelling: changes.some(({ path }) => /^(content|labs|tools\/spelling)\//.test(path)),
  };
  return Object.keys(isNeeded).filter((name) => !isNeeded[name]);
}
