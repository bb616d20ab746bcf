/**
 * Runs the test suite named by the first argument, for `npm test`, `test:quick`, `test:slow`, `test:release` and
 * `.ci/run`.
 */
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { ensureChromium } from '../browser/chromium.ts';
import { findFirefox, findNginx, findWebKit } from '../browser/programs.ts';
import { skippedDataNotices } from './outside-data.ts';
import { isShortRun } from './scope.ts';
import { runStages, type Stage, type Step } from './steps.ts';
import { SUB_PATH_BUILD } from './sub-path-build.ts';
import { reportPath, reportTimes } from './times.ts';

function vitest(name: string, mode: string, filters: readonly string[] = []): Step {
  const reporters = '--reporter minimal --reporter ./tools/test/vitest-times.ts';
  const files = filters.map((filter) => JSON.stringify(filter)).join(' ');
  return { name, command: `npx vitest run --configLoader native --mode ${mode} ${reporters} ${files}` };
}

function playwright(name: string, options = ''): Step {
  const chromium = ensureChromium();
  // The tests of prerendering need this one.
  ensureChromium('full');
  return {
    name,
    command: `npx playwright test ${options} --reporter list,./tools/test/playwright-times.ts`,
    env: { CHROMIUM_PATH: chromium },
  };
}

const CHECKS: Step = { name: 'checks', command: 'node tools/check/run.ts' };
const UNIT_TESTS = vitest('unit tests and recordings', 'main');
const SLOW_UNIT_TESTS = vitest('sweeps and fuzzing', 'slow');
const BUILD: Step = { name: 'site', command: 'node tools/start/run.ts' };
const RELEASE_CONFIG = '--config playwright.release.config.ts';

const SUITES: Readonly<Record<string, (args: readonly string[]) => readonly Stage[]>> = {
  main: () => [[UNIT_TESTS]],
  quick: () => [[CHECKS], [UNIT_TESTS]],
  slow: (args) => [
    args.includes('--no-build') ? [SLOW_UNIT_TESTS] : [SLOW_UNIT_TESTS, BUILD],
    [playwright('browser tests')],
  ],
  unit: () => [[CHECKS], [UNIT_TESTS], [SLOW_UNIT_TESTS]],
  browser: ([shard = '1/1']) => [[BUILD], [playwright(`browser tests ${shard}`, `--shard ${shard}`)]],
  release() {
    findNginx();
    findFirefox();
    findWebKit();
    rmSync('build/release', { recursive: true, force: true });
    mkdirSync('build/release', { recursive: true });
    const { base, folder, env } = SUB_PATH_BUILD;
    return [
      [
        { name: 'npm archive from a git URL', command: 'node tools/test/pack-from-git.ts' },
        { name: `site under ${base}`, command: `npm run build -- --base ${base} --outDir ${folder}`, env },
      ],
      [
        playwright('build after a change', `${RELEASE_CONFIG} --grep @rebuild`),
        { name: 'zip archives', command: 'npm run package -- --no-build --module M11' },
      ],
      [playwright('release tests', `${RELEASE_CONFIG} --grep-invert @rebuild`)],
    ];
  },
};

/** The first argument names a suite, or else the test files to run. */
function stagesOf([suite = 'main', ...args]: readonly string[]): readonly Stage[] {
  if (Object.hasOwn(SUITES, suite)) return SUITES[suite]?.(args) ?? [];
  if (existsSync(suite)) return [[vitest('unit tests', 'all', [suite, ...args])]];
  const suites = Object.keys(SUITES).join(', ');
  console.error(`'${suite}' is neither a file or folder of tests, nor one of the suites ${suites}.`);
  return process.exit(2);
}

const [suite = 'main'] = process.argv.slice(2);
if (suite === 'main') console.log('This takes a few minutes, and prints only failures and a summary.');
if (isShortRun() && ['slow', 'unit', 'browser'].includes(suite))
  console.log('This is a short run, with fewer variants and random cases. TEST_SCOPE=full runs them all.');
const results = await runStages(stagesOf(process.argv.slice(2)));
if (results.length > 1)
  reportTimes(
    results.map(({ name, ms }) => [name, ms]),
    reportPath(`steps ${suite}`),
  );
if (results.some(({ name }) => name === UNIT_TESTS.name))
  for (const notice of skippedDataNotices()) console.log(notice);
const failed = results.filter(({ ok }) => !ok).map(({ name }) => name);
if (failed.length > 0) console.error(`Failed in: ${failed.join(', ')}`);
else console.log(`Passed in ${Math.round(process.uptime())} s.`);
if (suite === 'main' || suite === 'quick')
  console.log('To add the checks, sweeps and browser tests, use .ci/run.');
process.exitCode = failed.length > 0 ? 1 : 0;
