/** The first half of `npm start`: builds the site unless `dist/` is up to date, and prints only the progress. */
import type { ChildProcess } from 'node:child_process';
import { stripVTControlCharacters } from 'node:util';
import { buildSite } from '../build/build-site.ts';
import { isBuildCurrent } from '../build/build-stamp.ts';
import { PHASES } from '../build/progress.ts';

/** Astro's line for a file that it has written. */
const WRITTEN_FILE = /├─ .*\(\+[^)]*\)\s*$/;

const log: Buffer[] = [];

function follow(astro: ChildProcess): void {
  for (const stream of [astro.stdout, astro.stderr]) stream?.on('data', (chunk: Buffer) => log.push(chunk));
  const waiting = new Set<unknown>(PHASES);
  astro.on('message', (phase) => {
    if (waiting.delete(phase)) console.log(`  ${PHASES.length - waiting.size}/${PHASES.length} ${phase}`);
  });
}

function printFailure(): void {
  const lines = Buffer.concat(log).toString().split('\n');
  console.error(lines.filter((line) => !WRITTEN_FILE.test(stripVTControlCharacters(line))).join('\n'));
  console.error('The build did not finish.');
}

if (isBuildCurrent()) {
  console.log('The site in dist/ is up to date. To build it anyway, use npm run build.');
} else {
  console.log('Building the site. This takes a minute or two, and is repeated only after a change.');
  process.exitCode = await buildSite({ stdio: ['ignore', 'pipe', 'pipe', 'ipc'], onStart: follow });
  if (process.exitCode === 0)
    console.log(`Built in ${Math.round(process.uptime())} s. The English course is at /en/.`);
  else printFailure();
}
