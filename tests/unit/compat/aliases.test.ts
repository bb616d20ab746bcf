/** What a release offered to authors is still exported from its old path, under its old name. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ALIAS_FILES } from '../../../tools/check/aliases.mjs';
import offered from '../../released/offered-names.json' with { type: 'json' };
import { exportedNames } from '../support/exported-names.ts';

const captures = (file: string, pattern: RegExp): string[] =>
  [...readFileSync(file, 'utf8').matchAll(pattern)].map(([, captured]) => captured);

const importsOf = (file: string): string[] =>
  captures(file, /(?:from |import[ (])['"]([.#][^'"]+)/g).map((target) =>
    target.startsWith('#') ? path.resolve('src', target.slice(1)) : path.resolve(file, '..', target),
  );

test.each(Object.entries(offered))('%s exports its released values and types', (file, names) => {
  expect(exportedNames(file)).toEqual(expect.arrayContaining(names));
});

test.each(ALIAS_FILES)('the alias %s was released, loads and names its replacement', async (file) => {
  expect(Object.keys(offered)).toContain(file);
  expect(Object.values(await import(path.resolve(file)))).not.toContain(undefined);
  expect(captures(file, /`((?:src|docs)\/[^`]+)`/g).map((named) => existsSync(named))).toEqual([true]);
});

test('the files outside the layer check import no alias either', () => {
  const aliases = new Set(ALIAS_FILES.map((file) => path.resolve(file)));
  const files = globSync(['src/**/*.astro', 'tools/**/*.ts', 'content/**/*.mdx', '*.{ts,mjs}']);
  expect(files.filter((file) => importsOf(file).some((target) => aliases.has(target)))).toEqual([]);
});

test('the style sheet of 0.2.0 still provides its classes', () => {
  const withImports = (file: string): string =>
    [readFileSync(file, 'utf8'), ...importsOf(file).map(withImports)].join('');
  const css = withImports('src/widgets/cluster-picture/picture.css');
  for (const selector of ['.pic', '.pic-sign', '[data-tone="failed"]'])
    expect(css).toContain(`${selector} {`);
});

test('the architecture page lists the folders that hold only aliases', () => {
  const isAliasFolder = (folder: string): boolean =>
    globSync(`${folder}/**/*.{ts,tsx,astro}`).every((file) =>
      ALIAS_FILES.includes(file.replaceAll('\\', '/')),
    );
  const inSource = ALIAS_FILES.filter((file) => file.startsWith('src/'));
  const folders = [...new Set(inSource.map((file) => file.split('/').slice(0, -1).slice(0, 3).join('/')))];
  const [list = ''] = captures('docs/code/architecture.md', /nothing but such re-exports.*\s+((?:- .*\s)+)/g);
  expect(list.match(/(?<=`)src\/[^`]+(?=\/`)/g)).toEqual(folders.filter(isAliasFolder).sort());
});
