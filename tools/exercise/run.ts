/** `npm run exercise`: the `check` of the installed command, and what needs the repository. */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { LABS_FOLDER } from '../../labs/files.ts';
import { exercise } from './command.ts';
import { generatedFiles } from './generated.ts';
import { createLab } from './new.ts';
import { CHECK_OPTIONS, CHECK_USAGE } from './usage.ts';

const DEFAULT_LESSON = 'L0.1';

const USAGE = `Usage:
  npm run exercise -- new NAME [--lesson ID]   create labs/NAME for a lesson (default: ${DEFAULT_LESSON})
  npm run exercise -- ${CHECK_USAGE}       validate and play
  npm run exercise -- schema                   write the JSON Schema and the list of checks again

${CHECK_OPTIONS}`;

async function main(args: readonly string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { lesson: { type: 'string', default: DEFAULT_LESSON }, help: { type: 'boolean', short: 'h' } },
  });
  const [action, name, ...more] = positionals;
  if (values.help) console.log(USAGE);
  else if (action === 'check' && name) await exercise(positionals);
  else if (action === 'new' && name && more.length === 0)
    console.log(createLab(LABS_FOLDER, name, values.lesson));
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
