/** `npm run exercise`: `quorate exercise check`, plus the subcommands that need the repository. */

import { writeFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { runExerciseCommand } from '#cli/exercise/command.ts';
import { CHECK_OPTIONS, CHECK_USAGE } from '#cli/exercise/usage.ts';
import { LABS_FOLDER } from '#site/exercises/files.ts';
import { generatedFiles } from './generated.ts';
import { runMatrixCommand } from './matrix.ts';
import { createLab } from './new.ts';
import { releaseExercises } from './release.ts';
import { repositoryProblems } from './repository.ts';

const DEFAULT_LESSON = 'L0.1';

const USAGE = `Usage:
  npm run exercise -- new NAME [--lesson ID]   create labs/NAME for a lesson (default: ${DEFAULT_LESSON})
  npm run exercise -- ${CHECK_USAGE}       validate and play
  npm run exercise -- matrix [GUIDE[/VARIANT]] play how-to guides on every cluster, or print one run
  npm run exercise -- release                  keep a copy of each new revision in labs/released
  npm run exercise -- schema                   write the JSON Schema and the list of checks again

${CHECK_OPTIONS}`;

async function check(paths: readonly string[]): Promise<void> {
  await runExerciseCommand(['check', ...paths]);
  const isBuiltIn = paths.some((path) => !relative(resolve(LABS_FOLDER), resolve(path)).startsWith('..'));
  const problems = isBuiltIn ? await repositoryProblems() : [];
  if (problems.length > 0) throw new Error(problems.join('\n'));
}

async function main(args: readonly string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { lesson: { type: 'string', default: DEFAULT_LESSON }, help: { type: 'boolean', short: 'h' } },
  });
  const [action, name, ...more] = positionals;
  if (values.help) console.log(USAGE);
  else if (action === 'check' && name) await check(positionals.slice(1));
  else if (action === 'new' && name && more.length === 0)
    console.log(createLab(LABS_FOLDER, name, values.lesson));
  else if (action === 'matrix') runMatrixCommand(positionals.slice(1));
  else if (action === 'release' && !name) await releaseExercises();
  else if (action === 'schema')
    for (const [path, text] of Object.entries(generatedFiles())) writeFileSync(path, text);
  else throw new Error(USAGE);
}

try {
  await main(process.argv.slice(2));
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
