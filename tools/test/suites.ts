/** The steps of each test suite. */
import { mkdirSync, rmSync } from 'node:fs';
import { ensureChromium } from '../browser/chromium.ts';
import { findFirefox, findNginx, findWebKit } from '../browser/programs.ts';
import { NODE_FLAGS } from './node-flags.ts';
import type { Stage, Step } from './steps.ts';

const quoted = (words: readonly string[]): string => words.map((word) => JSON.stringify(word)).join(' ');

function vitest(name: string, mode: string, filters: readonly string[] = []): Step {
  const reporters = '--reporter minimal --reporter ./tools/test/vitest-times.ts';
  const files = quoted(filters);
  return { name, command: `npx vitest run --configLoader native --mode ${mode} ${reporters} ${files}` };
}

/** Playwright's workers inherit the flags. */
const PLAYWRIGHT = `node ${NODE_FLAGS.join(' ')} node_modules/@playwright/test/cli.js`;

function playwright(name: string, options = ''): Step {
  return {
    name,
    command: `${PLAYWRIGHT} test ${options} --reporter list,./tools/test/playwright-times.ts`,
    prepare() {
      ensureChromium();
      // The tests of prerendering need this one.
      ensureChromium('full');
    },
  };
}

const EXPORT = 'node build/npm/quorate.js export';
const OPERATOR_LINKS = '--legal-notice https://example.org/impressum --privacy /datenschutz.html';
const RELEASE_CONFIG = '--config playwright.release.config.ts';

const CHECKS: Step = { name: 'checks', command: 'node tools/check/run.ts' };
export const UNIT_TESTS = vitest('unit tests', 'main');
export const SWEEPS = vitest('sweeps and fuzzing', 'slow');
const BUILD: Step = { name: 'site', command: 'node tools/start/run.ts' };
const BROWSER_TESTS = playwright('browser tests');

/** The build from which a whole run takes its sites and packages. */
const ARCHIVE: Step = {
  name: 'npm archive from a git URL',
  command: 'node tools/test/pack-from-git.ts',
  prepare() {
    findNginx();
    findFirefox();
    findWebKit();
    rmSync('build/release', { recursive: true, force: true });
    mkdirSync('build/release', { recursive: true });
  },
};
const PACKAGES: readonly Step[] = [
  { name: 'zip archives', command: 'npm run package -- --id quorate --no-build --module M11' },
  { name: 'site under /kurs/', command: `${EXPORT} build/release/kurs --base /kurs/ ${OPERATOR_LINKS}` },
];
const EXPORTED_SITE: Step = { name: 'site from the archive', command: `rm -rf dist && ${EXPORT} dist` };
const RELEASE_TESTS = playwright('release tests', RELEASE_CONFIG);
/** Checks only that they still run. The release tests beside it wait much of their time. */
const BENCHMARKS: Step = {
  name: 'benchmarks, once each',
  command: `${EXPORT} build/release/bench && node tools/bench/run.ts --once --dist build/release/bench`,
};

const WHOLE_RUN: readonly Stage[] = [
  [
    [CHECKS, UNIT_TESTS, SWEEPS],
    [ARCHIVE, ...PACKAGES, EXPORTED_SITE],
  ],
  [BROWSER_TESTS],
  [RELEASE_TESTS, BENCHMARKS],
];

/** Runs the given test files, each kind after the build that it needs. `options` go to Vitest and Playwright. */
export function stagesForFiles(files: readonly string[], options: readonly string[]): readonly Stage[] {
  const kindOf = (file: string): string =>
    /^tests\/(browser|release)\/.*\.spec\./.exec(file)?.[1] ?? (file.includes('.slow.') ? 'slow' : 'unit');
  const { unit, slow, browser, release } = Object.groupBy(files, kindOf);
  const stages: Stage[] = unit ? [[vitest('chosen tests', 'main', [...unit, ...options])]] : [];
  if (slow) stages.push([vitest('chosen sweeps', 'slow', [...slow, ...options])]);
  if (browser) stages.push([BUILD], [playwright('chosen browser tests', quoted([...browser, ...options]))]);
  if (release) {
    const tests = playwright('chosen release tests', `${RELEASE_CONFIG} ${quoted([...release, ...options])}`);
    stages.push([ARCHIVE], PACKAGES, [tests]);
  }
  return stages;
}

export const SUITES: Readonly<Record<string, (args: readonly string[]) => readonly Stage[]>> = {
  main: () => [[UNIT_TESTS]],
  unit: () => [[CHECKS], [UNIT_TESTS], [SWEEPS]],
  browser: ([shard = '1/1']) => [[BUILD], [playwright(`browser tests ${shard}`, `--shard ${shard}`)]],
  release: () => [[ARCHIVE], PACKAGES, [RELEASE_TESTS, BENCHMARKS]],
  all: () => WHOLE_RUN,
};
