/** `npm run exercise`. */
import { exercise } from './command.ts';

try {
  await exercise(process.argv.slice(2));
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
