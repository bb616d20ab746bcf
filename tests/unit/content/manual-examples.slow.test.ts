/** Writes the manual's examples into a temporary tree, and runs Biome and CSpell there with the project's settings. */
import { spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { LANGUAGES } from '#i18n/language.ts';
import { exampleFiles } from '../support/doc-examples.ts';

const SETTINGS = [
  '.gitignore',
  'biome.json',
  'package.json',
  'tools/{check,spelling}/*.{json,jsonc}',
  'content/words.*.txt',
];
const root = mkdtempSync(join(tmpdir(), 'quorate-examples-'));

beforeAll(() => {
  for (const path of globSync(SETTINGS)) cpSync(path, join(root, path));
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'), 'junction');
  for (const { path, text } of exampleFiles('{src,content,labs}/**')) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
});
afterAll(() => rmSync(root, { recursive: true }));

/** Both programs also fail if they find no file to check. */
function expectToPass(program: string, ...args: string[]): void {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [resolve('node_modules', program), ...args],
    {
      cwd: root,
      encoding: 'utf8',
    },
  );
  expect(status, stdout + stderr).toBe(0);
}

it('the examples pass the formatter and the linter', () => {
  expectToPass('@biomejs/biome/bin/biome', 'check', '--error-on-warnings', 'src', 'content', 'labs');
});

it.each(LANGUAGES)('the examples pass the spelling check in %s', (lang) => {
  expectToPass('cspell/bin.mjs', 'lint', '--config', `tools/spelling/${lang}.json`, '--no-progress');
});
