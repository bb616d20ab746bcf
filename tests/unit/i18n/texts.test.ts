import { globSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { plural } from '#i18n/plural.ts';
import { tableFor, textsFor } from '#i18n/texts.ts';

const FOLDER = new URL('../../../content/i18n/', import.meta.url);
const areas = readdirSync(FOLDER)
  .filter((file) => file.endsWith('.de.json'))
  .map((file) => file.replace('.de.json', ''));

function table(area: string, lang: string): ReadonlyMap<string, string> {
  return new Map(Object.entries(JSON.parse(readFileSync(new URL(`${area}.${lang}.json`, FOLDER), 'utf8'))));
}

const placeholdersOf = (text = '') =>
  [...text.matchAll(/\{(\w+)\}/g)].map(([, placeholder]) => placeholder).sort();

describe('interface texts', () => {
  it('are looked up in the chosen language', () => {
    const both = { de: { reset: 'Zurücksetzen' }, en: { reset: 'Reset' } };
    expect(textsFor('en', both)('reset')).toBe('Reset');
    expect(textsFor('de', both)('reset')).toBe('Zurücksetzen');
  });

  it('fall back to English where a key or the whole file is missing', () => {
    const en = { reset: 'Reset', close: 'Close' };
    const partial = { de: { reset: 'Zurücksetzen' }, en };
    expect(textsFor('de', partial)('close')).toBe('Close');
    expect(textsFor('de', { en })('reset')).toBe('Reset');
    expect(tableFor('de', partial)).toEqual({ reset: 'Zurücksetzen', close: 'Close' });
  });
});

describe('plurals', () => {
  const de = { 'disks.one': 'eine Platte', 'disks.other': '{count} Platten' };
  const en = { 'disks.one': 'one disk', 'disks.other': '{count} disks' };

  it.each([
    [0, '0 disks'],
    [1, 'one disk'],
    [1.5, '1.5 disks'],
    [21, '21 disks'],
  ])('agree with %d', (count, text) => {
    expect(textsFor('en', { de, en }).plural('disks', count)).toBe(text);
    expect(plural('en', count, { one: 'one disk', other: `${count} disks` })).toBe(text);
  });

  it('take a formatted count', () => {
    expect(textsFor('de', { de, en }).plural('disks', 1.5, { count: '1,5' })).toBe('1,5 Platten');
  });

  it('fall back to the general form, then to English', () => {
    expect(textsFor('de', { de: { 'disks.other': 'Platten' }, en }).plural('disks', 1)).toBe('Platten');
    expect(textsFor('de', { en }).plural('disks', 1)).toBe('one disk');
  });

  it('need no English texts, which the build removes from German pages', () => {
    expect(textsFor('de', { de, en: {} as typeof en }).plural('disks', 2)).toBe('2 Platten');
  });
});

/** Type imports do not count, because they load nothing. */
const TEXT_IMPORT = /^import (?!type )[^']*'[./#]*content\/i18n\/([\w.-]+)\.json'/gm;
const imports = globSync('{src,tools}/**/*.{ts,tsx,astro}').flatMap((path) =>
  [...readFileSync(path, 'utf8').matchAll(TEXT_IMPORT)].map(([, file]) => ({ file, path })),
);
const importersOf = (name: string): string[] =>
  imports.filter(({ file }) => file === name).map(({ path }) => path);

describe.each(areas)('the texts of %s', (area) => {
  const german = table(area, 'de');
  const english = table(area, 'en');

  it('are imported by exactly one module', () => {
    expect(importersOf(`${area}.en`)).toHaveLength(1);
    expect(importersOf(`${area}.de`)).toEqual(importersOf(`${area}.en`));
  });

  it('have the same keys in both languages', () => {
    expect([...english.keys()].sort()).toEqual([...german.keys()].sort());
  });

  it('have the same placeholders in both languages', () => {
    for (const [key, text] of german)
      expect([key, placeholdersOf(english.get(key))]).toEqual([key, placeholdersOf(text)]);
  });

  it('are never empty', () => {
    for (const [key, text] of [...german, ...english]) expect([key, text.trim()]).not.toEqual([key, '']);
  });
});
