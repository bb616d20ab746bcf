/** The first half of `npm start`: builds the site unless `dist/` is up to date. */
import { spawnSync } from 'node:child_process';
import { isBuildCurrent } from './build-stamp.ts';

if (isBuildCurrent()) {
  console.log('The site in dist/ is up to date. To build it anyway, use npm run build.');
} else {
  const args = ['node_modules/astro/bin/astro.mjs', 'build'];
  process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1;
}
