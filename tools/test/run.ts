/** `npm test`. The first argument names a suite, or else the test files to run. */
import { existsSync } from 'node:fs';
import { UsageError } from './changed/work.ts';
import { skippedDataNotices } from './outside-data.ts';
import { runStages, type Stage } from './steps.ts';
import { SUITES, SWEEPS, UNIT_TESTS, vitest } from './suites.ts';
import { reportPath, reportTimes } from './times.ts';

const USAGE = `Usage:
  npm test -- changed   the checks and tests that your changes can reach; add --help for its options
  npm test              the unit tests; "npm test -- PATH" runs the tests and sweeps in a file or folder
  npm test -- all       every check and test`;

async function stagesOf([suite = 'main', ...args]: readonly string[]): Promise<readonly Stage[]> {
  if (suite === 'changed') return (await import('./changed/command.ts')).changedStages(args);
  if (Object.hasOwn(SUITES, suite)) return SUITES[suite]?.(args) ?? [];
  if (existsSync(suite)) return [[vitest('chosen tests', 'all', [suite, ...args])]];
  if (suite !== '--help' && suite !== '-h')
    throw new UsageError(`'${suite}' is neither a suite nor a file or folder of tests.\n\n${USAGE}`);
  console.log(USAGE);
  return [];
}

async function runSuite(suite: string, stages: readonly Stage[]): Promise<number> {
  if (suite === 'main') console.log('This takes a few minutes, and prints only failures and a summary.');
  if (process.env.TEST_SCOPE) console.log('TEST_SCOPE is not needed: every run has the full scope.');
  const results = await runStages(stages);
  if (results.length > 1)
    reportTimes(
      results.map(({ name, ms }) => [name, ms]),
      reportPath(`steps ${suite}`),
    );
  if (results.some(({ name }) => name.endsWith(UNIT_TESTS.name) || name === SWEEPS.name))
    for (const notice of skippedDataNotices()) console.log(notice);
  const failed = results.filter(({ ok }) => !ok).map(({ name }) => name);
  if (failed.length > 0) console.error(`Failed in: ${failed.join(', ')}`);
  else console.log(`Passed in ${Math.round(process.uptime())} s.`);
  if (suite === 'main' || suite === 'quick')
    console.log(
      'To add the checks, sweeps and browser tests that your changes reach, use: npm test -- changed',
    );
  return failed.length > 0 ? 1 : 0;
}

try {
  const args = process.argv.slice(2);
  const stages = await stagesOf(args);
  if (stages.length > 0) process.exitCode = await runSuite(args[0] ?? 'main', stages);
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
