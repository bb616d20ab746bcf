/** Finds the pages of the site on which a change can show. */
import { posix } from 'node:path';
import { labName } from '../../../src/course/exercise/lab-name.ts';
import { type Exercise, filesNaming } from './exercises.ts';
import { filesOf, PAGE, type Reach, slidesFile, slidesIn, spread, type UsersOf } from './graph.ts';
import type { Project } from './project.ts';
import { keepsCode } from './same-code.ts';
import { EVERY_PAGE, VISITS_FILE } from './visits.ts';
import type { Change } from './work.ts';

/** Besides files, the reach in the site contains pages, such as `/how-to/unlock-guest/` or `/drills/*`. */
export const isPage = (node: string): boolean => node.startsWith('/');

/** The pages of `src/site/routes/`. Its other files write data, which any page may fetch. */
const ROUTES: Readonly<Record<string, string>> = {
  'lab.astro': '/labs/*',
  'first-hour.astro': '/first-hour/',
  'offline.astro': '/offline/',
};

/** The layout imports these components, but shows them only on a page whose front matter has the key. */
const SHOWN_BY_KEY: Readonly<Record<string, string>> = {
  'src/site/landing/Hero.astro': 'hero',
  'src/site/components/Overview.astro': 'guide',
};

/** Files that the build or the browser tests take as they are, without an import. */
const SITE_SETUP = /^(public\/|tools\/(astro|build|start|browser)\/|(astro|content|playwright)\.config\.)/;

/** Code and interface texts. `content/i18n/de.json` is no such text, because Starlight reads it. */
const IS_IMPORTED = /\.(tsx?|astro|css)$|^content\/i18n\/.+\.\w\w\.json$/;

/** If no code of the site is known to read such a file, any may. The word lists are for the spelling check. */
const SITE_DATA = /^(content\/(?!words\.)|labs\/|src\/)/;

const frontMatter = (mdx: string | undefined): string | undefined =>
  mdx?.match(/^---\r?\n[\s\S]*?\n---/)?.[0];

/** `content/docs/en/tools/index.mdx` → `/tools/` */
const addressOf = (file: string): string =>
  file.replace(/^content\/docs(\/en(?=\/))?/, '').replace(/(\/index)?\.mdx$/, '/');

/** The exercise's own pages, and the files that name it. */
function usersOfExercise(exercise: Exercise, files: Project['files']): string[] {
  const { id, folder } = exercise;
  const labPage = `/labs/${labName(id)}/`;
  const naming = filesNaming(exercise, files);
  const tests = naming.filter((path) => path.startsWith('tests/'));
  // Pages and scripts name a guide or a ticket only to link to it. They may show a lab, though.
  if (folder.startsWith('how-to/')) return [labPage, `/${folder}/`, ...tests];
  if (folder.startsWith('drills/')) return ['/drills/*', '/exam*', ...tests];
  return [labPage, ...naming];
}

/** The layout's components and style sheets, and scripts such as the service worker: only the build names them. */
function isEntryOfBuild(file: string, usersOf: UsersOf): boolean {
  // The build names the authors' entry modules only to rewrite the imports from them.
  if (file.endsWith('/authoring.ts')) return false;
  const users = usersOf(file);
  const isImported = filesOf(users, 'import').some((user) => !/^(tests|tools)\//.test(user));
  return !isImported && filesOf(users, 'start').some((user) => user.startsWith('src/site/'));
}

function nextNodes(file: string, { files, usersOf, exerciseOf }: Project): string[] {
  if (isPage(file)) return [];
  if (PAGE.test(file)) return [addressOf(file)];
  const exercise = exerciseOf(file);
  if (exercise) return usersOfExercise(exercise, files);
  const key = SHOWN_BY_KEY[file];
  if (key)
    return [...files].flatMap(([path, text]) => (PAGE.test(path) && text.includes(`\n${key}:`) ? path : []));
  if (file.startsWith('src/site/routes/')) return [ROUTES[posix.basename(file)] ?? EVERY_PAGE];
  const isEverywhere = /^(astro|content)\.config\./.test(file) || isEntryOfBuild(file, usersOf);
  // A widget starts a worker, and a tool another tool. The site's own code names files only to find or bundle them.
  const started = filesOf(usersOf(file), 'start').filter((user) => !/^src\/(site|compat)\//.test(user));
  return [...(isEverywhere ? [EVERY_PAGE] : []), ...filesOf(usersOf(file), 'import'), ...started];
}

function firstSteps({ path, before, after }: Change, { usersOf, exerciseOf }: Project): string[] {
  if (SITE_SETUP.test(path)) return [EVERY_PAGE];
  if (PAGE.test(path)) {
    const isListedDifferently = frontMatter(before) !== frontMatter(after);
    const hasOtherSlides = slidesIn(before ?? '') !== slidesIn(after ?? '');
    const guide = exerciseOf(path);
    return [
      ...(isListedDifferently ? [EVERY_PAGE] : []),
      ...(hasOtherSlides ? [slidesFile(path)] : []),
      ...(guide ? [`labs/${guide.folder}/exercise.yaml`] : []),
    ];
  }
  // The build lists whole folders of exercises and code, but only the pages that use one of them change with it.
  if (exerciseOf(path) || IS_IMPORTED.test(path)) return [];
  const readers = filesOf(usersOf(path), 'read');
  const users = [...readers, ...filesOf(usersOf(path), 'import')];
  const isInDoubt = SITE_DATA.test(path) && users.every((user) => /^(tests|tools)\//.test(user));
  return isInDoubt ? [EVERY_PAGE] : readers;
}

/** The pages that the changes reach, along with the files on the way and the browser tests that import one. */
export function reachInSite(changes: readonly Change[], project: Project): Reach {
  // The tests write the list of visits, and none depends on it.
  const chains = changes
    .filter((change) => !keepsCode(change) && change.path !== VISITS_FILE)
    .flatMap((change) => [[change.path], ...firstSteps(change, project).map((node) => [change.path, node])]);
  return spread(chains, (file) => nextNodes(file, project));
}
