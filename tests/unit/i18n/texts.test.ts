import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fillPlaceholders, tableFor, textsFor } from '../../../src/i18n/texts.ts';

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
  it('fill their placeholders and leave those without a value visible', () => {
    expect(fillPlaceholders('{done} of {all}', { done: 2 })).toBe('2 of {all}');
  });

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

describe.each(areas)('the texts of %s', (area) => {
  const german = table(area, 'de');
  const english = table(area, 'en');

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
