import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BROWSER_SAMPLES, WITH_OLD_KEYS } from '../../released/browser-samples.ts';
import { ALL_SAMPLES } from '../../released/samples.ts';
import { OPENED } from './opened.ts';

test('every sample is opened by a browser test or a unit test', () => {
  const opened = new Set([...BROWSER_SAMPLES, ...Object.values(OPENED).flat()]);
  expect(ALL_SAMPLES.filter((sample) => !opened.has(sample)).map(({ name }) => name)).toEqual([]);
});

test('each list of samples has a test that goes through it', () => {
  const sources = globSync('tests/unit/released/*.test.{ts,tsx}').map((path) => readFileSync(path, 'utf8'));
  const unused = Object.keys(OPENED).filter((name) => !sources.join().includes(`test.each(OPENED.${name})`));
  expect(unused).toEqual([]);
});

test('the browser repeats no unit test, except to find old storage keys', () => {
  const opened = new Set(Object.values(OPENED).flat());
  expect(BROWSER_SAMPLES.filter((sample) => opened.has(sample)).map(({ name }) => name)).toEqual(
    WITH_OLD_KEYS,
  );
});
