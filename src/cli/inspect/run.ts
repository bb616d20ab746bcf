/** `npm run inspect`: the same as `quorate inspect`, from the source. */
import { inspect } from './command.ts';
import { INSPECT_OPTIONS, INSPECT_USAGE } from './usage.ts';

const args = process.argv.slice(2);
// npm runs scripts in the project's root, but file names are relative to where the user is.
if (process.env.npm_lifecycle_event === 'inspect' && process.env.INIT_CWD)
  process.chdir(process.env.INIT_CWD);

try {
  if (args.includes('--help'))
    console.log(`Usage: npm run inspect -- ${INSPECT_USAGE}\n\n${INSPECT_OPTIONS}`);
  else await inspect(args);
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
