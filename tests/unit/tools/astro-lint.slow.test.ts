import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { tempProject } from '../support/temp-project.ts';

const EXEMPTIONS = 'tools/check/astro-exemptions.jsonc';
const NEW = 'src/site/components/New.astro';
const GOOD = `---\nconst title = 'Cluster';\n---\n\n<h2>{title}</h2>\n`;
const BAD = [
  ['useAltText', `${GOOD}<img src="a.png">\n`],
  ['noExplicitAny', GOOD.replace('title =', 'title: any =')],
  ['Formatter would have printed', GOOD.replace('<h2>', '<h2   >')],
];

function check(path: string, text: string) {
  const { root } = tempProject({ [path]: text }, ['biome.json', '.gitignore', EXEMPTIONS]);
  const args = [resolve('node_modules/@biomejs/biome/bin/biome'), 'check', '--error-on-warnings'];
  return spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
}

it('accepts a clean new component', () => {
  expect(check(NEW, GOOD)).toMatchObject({ status: 0 });
});

it.each(BAD)('reports "%s" in a new component, but not in an exempt one', (message, text) => {
  expect(check(NEW, text)).toMatchObject({ status: 1, stderr: expect.stringContaining(message) });
  expect(check('src/site/components/Session.astro', text).status).toBe(0);
});

it('exempts only files that exist', () => {
  const { overrides } = JSON.parse(readFileSync(EXEMPTIONS, 'utf8').replace(/^\/\/.*/, ''));
  expect(overrides[0].includes.filter((path: string) => !existsSync(path))).toEqual([]);
});
