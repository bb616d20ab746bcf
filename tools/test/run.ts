/**
 * Runs the test suite named by the first argument, for `npm test`, `test:quick`, `test:slow`, `test:release` and
 * `.ci/run`.
 */
import { existsSync } from 'node:fs';
import { skippedDataNotices } from './outside-data.ts';
import { runStages, type Stage } from './steps.ts';
import { SUITES, SWEEPS, UNIT_TESTS, vitest } from './suites.ts';
import { reportPath, reportTimes } from './times.ts';

/** The first argument names a suite, or else the test files to run. */
function stagesOf([suite = 'main', ...args]: readonly string[]): readonly Stage[] {
  if (Object.hasOwn(SUITES, suite)) return SUITES[suite]?.(args) ?? [];
  if (existsSync(suite)) return [[vitest('chosen tests', 'all', [suite, ...args])]];
  const suites = Object.keys(SUITES).join(', ');
  console.error(`'${suite}' is neither a file or folder of tests, nor one of the suites ${suites}.`);
  return process.exit(2);
}

const [suite = 'main'] = process.argv.slice(2);
if (suite === 'main') console.log('This takes a few minutes, and prints only failures and a summary.');
if (process.env.TEST_SCOPE) console.log('TEST_SCOPE is not needed: every run has the full scope.');
const results = await runStages(stagesOf(process.argv.slice(2)));
if (results.length > 1)
  reportTimes(
    results.map(({ name, ms }) => [name, ms]),
    reportPath(`steps ${suite}`),
  );
if (results.some(({ name }) => name === UNIT_TESTS.name || name === SWEEPS.name))
  for (const notice of skippedDataNotices()) console.log(notice);
const failed = results.filter(({ ok }) => !ok).map(({ name }) => name);
if (failed.length > 0) console.error(`Failed in: ${failed.join(', ')}`);
else console.log(`Passed in ${Math.round(process.uptime())} s.`);
if (suite === 'main' || suite === 'quick') console.log('To run every check and test, use .ci/run.');
process.exitCode = failed.length > 0 ? 1 : 0;
