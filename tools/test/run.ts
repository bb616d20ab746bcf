/**
 * Runs the test suite named by the first argument, for `npm test`, `test:quick`, `test:slow`, `test:release` and
 * `.ci/run`.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { ensureChromium } from '../browser/chromium.ts';
import { findFirefox, findNginx, findWebKit } from '../browser/programs.ts';
import { skippedDataNotices } from './outside-data.ts';
import { runStages, type Stage, type Step } from './steps.ts';
import { reportPath, reportTimes } from './times.ts';

function vitest(name: string, mode: string): Step {
  const reporters = '--reporter default --reporter ./tools/test/vitest-times.ts';
  return { name, command: `npx vitest run --mode ${mode} ${reporters}` };
}

function playwright(name: string, options: string): Step {
  return {
    name,
    command: `npx playwright test ${options} --reporter list,./tools/test/playwright-times.ts`,
    env: { CHROMIUM_PATH: ensureChromium() },
  };
}

const CHECKS: Step = { name: 'checks', command: 'node tools/check/run.ts' };
const UNIT_TESTS = vitest('unit tests', 'main');
const SLOW_UNIT_TESTS = vitest('sweeps and fuzzing', 'slow');
/**
 * The site build. It mostly uses one core, so it runs in parallel with tests, but not with the checks, which also
 * write `.astro/`.
 */
const BUILD: Step = { name: 'site', command: 'node tools/start/run.ts' };

const SUITES: Readonly<Record<string, (args: readonly string[]) => readonly Stage[]>> = {
  main: () => [[CHECKS], [UNIT_TESTS, BUILD], [playwright('main journeys', '--grep @main')]],
  quick: () => [[CHECKS], [UNIT_TESTS]],
  slow: (args) => [
    args.includes('--no-build') ? [SLOW_UNIT_TESTS] : [SLOW_UNIT_TESTS, BUILD],
    [playwright('other browser tests', '--grep-invert @main')],
  ],
  unit: () => [[CHECKS], [UNIT_TESTS], [SLOW_UNIT_TESTS]],
  browser: ([shard = '1/1']) => [[BUILD], [playwright(`browser tests ${shard}`, `--shard ${shard}`)]],
  release() {
    findNginx();
    findFirefox();
    findWebKit();
    rmSync('build/release', { recursive: true, force: true });
    mkdirSync('build/release', { recursive: true });
    return [
      [
        { name: 'npm archive from a git URL', command: 'node tools/test/pack-from-git.ts' },
        {
          name: 'site under /kurs/',
          command: 'npm run build -- --base /kurs/ --outDir build/release/kurs',
          env: { LEGAL_NOTICE_URL: 'https://example.org/impressum', PRIVACY_URL: '/datenschutz.html' },
        },
      ],
      [{ name: 'zip archives', command: 'npm run package -- --no-build --module M11' }],
      [playwright('release tests', '--config playwright.release.config.ts')],
    ];
  },
};

const [suite = 'main', ...args] = process.argv.slice(2);
const stages = SUITES[suite];
if (!stages) throw new Error(`Unknown suite '${suite}'. Use one of: ${Object.keys(SUITES).join(', ')}.`);

const results = await runStages(stages(args));
reportTimes(
  results.map(({ name, ms }) => [name, ms]),
  reportPath(`steps ${suite}`),
);
const failed = results.filter(({ ok }) => !ok).map(({ name }) => name);
if (failed.length > 0) {
  console.error(`Failed in: ${failed.join(', ')}`);
  process.exitCode = 1;
} else {
  console.log(`Everything passed in ${Math.round(process.uptime())} s.`);
  if (suite === 'main' || suite === 'quick')
    console.log(
      `Not run: ${suite === 'quick' ? 'npm test, ' : ''}npm run test:slow and npm run test:release.`,
    );
  if (results.some(({ name }) => name === UNIT_TESTS.name))
    for (const notice of skippedDataNotices()) console.log(notice);
}
