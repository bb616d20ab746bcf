/** `npm test -- changed`: prints its choice of checks and tests, and returns the stages that run them. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Stage } from '../steps.ts';
import { chosenStages, WHOLE_RUN } from '../suites.ts';
import { explainChanges, explainSelection } from './explain.ts';
import { readProject } from './project.ts';
import { findDoubt, select } from './select.ts';
import { readWork, UsageError } from './work.ts';

const USAGE = `Usage: npm test -- changed [BASE] [--list]

Runs the checks and tests that the changes since BASE can reach, whether or not they are committed.
  BASE     a commit or branch, such as HEAD~3. Default: where this branch left its upstream, or else main.
  --list   names every chosen test with the files that lead to it, and runs nothing.`;

const READING_HELP = `A test that several files reach is counted for the first. To see what leads to each test, add --list.
The unit tests and sweeps can take minutes, and print only failures and a summary.`;

const SKIPPED_BROWSER_TESTS = 'build/skipped-browser-tests.txt';

/** @throws UsageError for an unknown option or base. */
export function changedStages(args: readonly string[]): readonly Stage[] {
  if (args.includes('--help') || args.includes('-h')) {
    console.log(USAGE);
    return [];
  }
  const onlyLists = args.includes('--list');
  const words = args.filter((arg) => arg !== '--list');
  const unknown = words.find((word) => word.startsWith('-')) ?? words[1];
  if (unknown !== undefined) throw new UsageError(`Unknown argument '${unknown}'.\n\n${USAGE}`);

  const { base, changes, files } = readWork('.', words[0]);
  if (changes.length === 0) {
    console.log(`Nothing has changed since ${base}, so no test runs.`);
    console.log('To test earlier commits, name their base, as in: npm test -- changed HEAD~1');
    return [];
  }
  const paths = changes.map(({ path }) => path);
  console.log(`${explainChanges(base, paths, onlyLists)}\n`);

  const project = readProject(files);
  const doubt = findDoubt(changes, project);
  if (doubt) {
    console.log(`Every check and test is chosen, because ${doubt}.`);
    return onlyLists ? [] : WHOLE_RUN;
  }
  const selection = select(changes, project);
  if (onlyLists) console.log(`${explainSelection(selection, true)}\n\nIn short:`);
  console.log(explainSelection(selection, false));
  if (onlyLists) return [];
  console.log(`\n${READING_HELP}`);

  mkdirSync(dirname(SKIPPED_BROWSER_TESTS), { recursive: true });
  writeFileSync(SKIPPED_BROWSER_TESTS, selection.skippedBrowserTests.join('\n'));
  return chosenStages(selection, SKIPPED_BROWSER_TESTS);
}
