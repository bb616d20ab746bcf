/** Chooses the checks and tests that a set of changes can reach, each with a reason. */
import { lintedFiles, skippedChecks } from './checks.ts';
import { filesOf, type Reach } from './graph.ts';
import { isPage, reachInSite } from './pages.ts';
import type { Project } from './project.ts';
import { pagesNamedIn } from './release-pages.ts';
import { reachInUnitTests } from './unit-reach.ts';
import { EVERY_PAGE, overlap, parseVisits, VISITS_FILE } from './visits.ts';
import type { Change } from './work.ts';

/** For each chosen test or test file, the chain from a changed file to it. */
export type Chosen = ReadonlyMap<string, readonly string[]>;

export interface Selection {
  readonly skippedChecks: readonly string[];
  /** Empty means all. */
  readonly lintedFiles: readonly string[];
  /** Files of unit tests and sweeps. */
  readonly unitTests: Chosen;
  /** Folders below `labs/`, if the sweeps over all exercises need to play only these. */
  readonly exercises: readonly string[] | undefined;
  /** Empty if nothing has changed in the site or in a browser test. */
  readonly browserTests: Chosen;
  /** The known browser tests that are left out. Naming these lets a test run that is not yet known. */
  readonly skippedBrowserTests: readonly string[];
  /** Files of release tests. */
  readonly releaseTests: Chosen;
}

const UNIT_TEST = /^tests\/.*\.test\.tsx?$/;
const BROWSER_TEST = /^tests\/browser\/.*\.spec\.ts$/;
const RELEASE_TEST = /^tests\/release\/.*\.spec\.ts$/;

/** Every test runs on these. */
const FOUNDATION =
  /^(package(-lock)?\.json|tsconfig\.json|\.npmrc|tools\/node\/.*|tools\/test\/node-flags\.ts)$/;

/** Files of these kinds may have no user, such as a new script or the licence. */
const MAY_BE_UNUSED =
  /\.(tsx?|mjs|astro|css|md)$|^(tools|docs|\.github)\/|^(\.git\w+|LICENSE.*|NOTICE|biome\.json)$/;

/** The entries of what the release tests install, unpack and serve. */
const PACKAGING = [
  'tools/package/run.ts',
  'tools/package/prepare.mjs',
  'tools/test/pack-from-git.ts',
  'playwright.release.config.ts',
];

const EXERCISE_FILTER = 'tests/unit/support/selected-exercises.ts';

/** A change for which no narrower choice is safe, and the reason. */
export function findDoubt(changes: readonly Change[], { usersOf }: Project): string | undefined {
  const foundation = changes.find(({ path }) => FOUNDATION.test(path));
  if (foundation) return `every test depends on ${foundation.path}`;
  const unknown = changes.find(({ path }) => !MAY_BE_UNUSED.test(path) && usersOf(path).length === 0);
  return unknown && `it is not known what uses ${unknown.path}`;
}

const firstChain = (reach: Reach, nodes: readonly string[]): readonly string[] | undefined =>
  nodes.map((node) => reach.get(node)).find((chain) => chain !== undefined);

/** The files that match and have a chain. */
function choose(
  { files }: Project,
  pattern: RegExp,
  chainOf: (file: string) => readonly string[] | undefined,
): Chosen {
  const chosen = [...files.keys()].flatMap((file) => {
    const chain = pattern.test(file) ? chainOf(file) : undefined;
    return chain ? [[file, chain] as const] : [];
  });
  return new Map(chosen);
}

function chooseUnitTests(changes: readonly Change[], project: Project): Chosen {
  const reach = reachInUnitTests(changes, project);
  const isSetup = (file: string): boolean =>
    file.startsWith('tests/') &&
    !UNIT_TEST.test(file) &&
    filesOf(project.usersOf(file), 'start').includes('vitest.config.ts');
  const forAll = changes.some(({ path }) => path === 'vitest.config.ts')
    ? ['vitest.config.ts']
    : firstChain(reach, [...reach.keys()].filter(isSetup));
  return choose(project, UNIT_TEST, (file) => reach.get(file) ?? forAll);
}

/** The changed exercises, unless another change also reaches a sweep that would leave out the rest. */
function onlyExercises(changes: readonly Change[], project: Project): readonly string[] | undefined {
  const others = chooseUnitTests(
    changes.filter(({ path }) => !project.exerciseOf(path)),
    project,
  );
  if (filesOf(project.usersOf(EXERCISE_FILTER), 'import').some((sweep) => others.has(sweep)))
    return undefined;
  const folders = new Set(changes.flatMap(({ path }) => project.exerciseOf(path)?.folder ?? []));
  return folders.size > 0 ? [...folders] : undefined;
}

function chooseBrowserTests(
  site: Reach,
  project: Project,
): Pick<Selection, 'browserTests' | 'skippedBrowserTests'> {
  const pages = [...site.keys()].filter(isPage);
  const visits = parseVisits(project.files.get(VISITS_FILE) ?? '');
  const fileOf = (test: string): string => `tests/browser/${test.split(' › ')[0]}`;
  const knownFiles = new Set([...visits.keys()].map(fileOf));
  const browserTests = new Map(
    choose(project, BROWSER_TEST, (file) =>
      knownFiles.has(file) ? undefined : firstChain(site, [file, ...pages]),
    ),
  );
  for (const [test, opened] of visits) {
    const changed = pages.filter((page) => opened.some((other) => overlap(page, other)));
    const chain = firstChain(site, [fileOf(test), ...changed]);
    if (chain) browserTests.set(test, chain);
  }
  // A changed page that no known test opens is still built, which checks its links.
  const [page] = pages;
  if (browserTests.size === 0 && page) browserTests.set(page, site.get(page) ?? []);
  return { browserTests, skippedBrowserTests: [...visits.keys()].filter((test) => !browserTests.has(test)) };
}

function chooseReleaseTests(site: Reach, project: Project): Chosen {
  const pages = [...site.keys()].filter(isPage);
  return choose(project, RELEASE_TEST, (file) => {
    const named = pagesNamedIn(file, project.files);
    const changed = pages.filter((page) => named.some((other) => overlap(page, other)));
    return firstChain(site, [file, ...PACKAGING, EVERY_PAGE, ...changed]);
  });
}

export function select(changes: readonly Change[], project: Project): Selection {
  const site = reachInSite(changes, project);
  return {
    skippedChecks: skippedChecks(changes, project),
    lintedFiles: lintedFiles(changes),
    unitTests: chooseUnitTests(changes, project),
    exercises: onlyExercises(changes, project),
    ...chooseBrowserTests(site, project),
    releaseTests: chooseReleaseTests(site, project),
  };
}
