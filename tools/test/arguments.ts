/** Turns the arguments of `npm test` into the stages to run. */
import { existsSync, globSync, statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import type { Stage } from './steps.ts';
import { SUITES, stagesForFiles } from './suites.ts';

export class UsageError extends Error {}

const USAGE = `Usage:
  npm test           the unit tests
  npm test -- PATH   the tests in a file or folder, of any kind
  npm test -- all    every check and test`;

/** Matches `cards.spec.ts` and `storm.slow.test.tsx`. */
const TEST_FILE = /\.(test|spec)\.tsx?$/;

/** The test files in `typed`, which begins at the folder where the command was typed or at the project's root. */
function testFilesIn(typed: string, typedIn: string): string[] {
  const found = [resolve(typedIn, typed), resolve(typed)].find((path) => existsSync(path));
  if (!found) throw new UsageError(`There is no suite, file or folder '${typed}'.\n\n${USAGE}`);
  const path = relative('.', found).replaceAll('\\', '/');
  const all = statSync(found).isDirectory() ? globSync(`${path || 'tests'}/**`) : [path];
  const tests = all.filter((file) => TEST_FILE.test(file)).map((file) => file.replaceAll('\\', '/'));
  if (tests.length > 0) return tests;
  throw new UsageError(`'${typed}' holds no tests. They are in tests/, where tests/unit/ mirrors src/.`);
}

/** @throws UsageError for an unknown suite, option or path. */
export function stagesOf(args: readonly string[], typedIn = '.'): readonly Stage[] {
  const [suite = 'main', ...rest] = args;
  if (Object.hasOwn(SUITES, suite)) return SUITES[suite]?.(rest) ?? [];
  if (suite === '--help' || suite === '-h') {
    console.log(USAGE);
    return [];
  }
  if (suite.startsWith('-')) throw new UsageError(`Unknown option '${suite}'.\n\n${USAGE}`);
  // Everything from the first option on belongs to Vitest or Playwright, as in `PATH -t NAME`.
  const optionsAt = args.findIndex((arg) => arg.startsWith('-'));
  const paths = optionsAt < 0 ? args : args.slice(0, optionsAt);
  const files = paths.flatMap((path) => testFilesIn(path, typedIn));
  return stagesForFiles([...new Set(files)], args.slice(paths.length));
}
