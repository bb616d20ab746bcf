/** `npm run shell`: the same as `quorate shell`, from the source. */
import { runShell } from './command.ts';
import { SHELL_OPTIONS, SHELL_USAGE } from './usage.ts';

const USAGE = `Usage: npm run shell -- ${SHELL_USAGE}\n\n${SHELL_OPTIONS}\n`;
const args = process.argv.slice(2);

try {
  if (args.includes('--help')) process.stdout.write(USAGE);
  else await runShell(args);
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n${USAGE}`);
  process.exitCode = 1;
}
