/**
 * Measures the length of the guided "first hour" lab: its number of steps, and the word count of its texts in each
 * language.
 */

import { readFileSync } from 'node:fs';
import { LANGUAGES } from '../../src/i18n/language.ts';
import { FIRST_HOUR_ID } from '../../src/site/exercises/catalog.ts';
import { readExercise } from '../../src/site/exercises/files.ts';

function wordsIn(value: unknown): number {
  if (typeof value === 'string') return value.split(/\s+/).length;
  return Object.values(value ?? {}).reduce<number>((sum, inner) => sum + wordsIn(inner), 0);
}

export function measureFirstHour() {
  const { steps, texts } = readExercise(`labs/${FIRST_HOUR_ID}`).file;
  const words = LANGUAGES.map((lang) => {
    const ending: unknown = JSON.parse(readFileSync(`content/i18n/tour-end.${lang}.json`, 'utf8'));
    return [lang, wordsIn([texts?.[lang], ending])];
  });
  return { steps: steps.length, words: Object.fromEntries(words) };
}
