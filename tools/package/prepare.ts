/**
 * npm runs `prepare` in a checkout only, never where the packed archive is installed. `npm pack` and an install from a
 * git URL need the built package. After installing the dependencies of a checkout, a build would only cost time.
 */
import { realpathSync } from 'node:fs';

const { npm_command: command = '', npm_config_local_prefix: project = '.' } = process.env;
const isOwnProject = realpathSync(project) === realpathSync('.');

if (!isOwnProject || ['pack', 'publish', 'run', 'run-script'].includes(command)) {
  const { buildNpmFiles } = await import('./npm-files.ts');
  await buildNpmFiles();
}
