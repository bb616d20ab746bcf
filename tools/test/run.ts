/** `npm test`. The first argument names a suite, or else the test files to run. */
import { stagesOf, UsageError } from './arguments.ts';
import { skippedDataNotices } from './outside-data.ts';
import { runStages, type Stage } from './steps.ts';
import { SWEEPS, UNIT_TESTS } from './suites.ts';
import { reportPath, reportTimes } from './times.ts';

async function runSuite(suite: string, stages: readonly Stage[]): Promise<number> {
  if (suite === 'main')
    console.log('This takes one to three minutes, and prints only failures and a summary.');
  const results = await runStages(stages);
  if (results.length > 1)
    reportTimes(
      results.map(({ name, ms }) => [name, ms]),
      reportPath(`steps ${suite.includes('/') ? 'chosen' : suite}`),
    );
  if (results.some(({ name }) => name === UNIT_TESTS.name || name === SWEEPS.name))
    for (const notice of skippedDataNotices()) console.log(notice);
  const failed = results.filter(({ ok }) => !ok).map(({ name }) => name);
  const notRun = stages.flat(2).filter((step) => !results.some(({ name }) => name === step.name));
  if (notRun.length > 0) console.error(`Not run: ${notRun.map(({ name }) => name).join(', ')}`);
  if (failed.length > 0) console.error(`Failed in: ${failed.join(', ')}`);
  else console.log(`Passed in ${Math.round(process.uptime())} s.`);
  if (suite === 'main') console.log('To add the checks, sweeps and browser tests, use: npm test -- all');
  return failed.length > 0 ? 1 : 0;
}

try {
  const args = process.argv.slice(2);
  const stages = stagesOf(args, process.env.INIT_CWD);
  if (stages.length > 0) process.exitCode = await runSuite(args[0] ?? 'main', stages);
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
