/** What the manual says about the code's structure must be true of the code. */
import { globSync, readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { expect, it } from 'vitest';
import { MINIMUM_BROWSERS } from '#site/browsers.ts';

const ARCHITECTURE = readFileSync('docs/code/architecture.md', 'utf8');

it.each(['src/site', 'src/presenter'])('the map has one line for each folder of %s', (parent) => {
  const table = ARCHITECTURE.split(`| In \`${parent}/\` |`)[1].split(/\r?\n\r?\n/)[0];
  const listed = [...table.matchAll(/^\| `([\w-]+)\/` \|/gm)].map(([, folder]) => folder);
  const folders = globSync(`${parent}/*/*`).map((path) => basename(dirname(path)));
  expect(listed.toSorted()).toEqual([...new Set(folders)].sort());
});

it('names the oldest browsers that the site supports', () => {
  const { chrome, firefox, safari } = MINIMUM_BROWSERS;
  expect(readFileSync('docs/using/hosting.md', 'utf8')).toContain(
    `Chrome or Edge ${chrome}, Firefox ${firefox} or Safari ${safari}.`,
  );
});
