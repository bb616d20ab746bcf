import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BROWSER_SAMPLES, chooseForBrowser, formatsOf } from '../../released/browser-samples.ts';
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

test('the browser opens a sample of each format', () => {
  expect(new Set(BROWSER_SAMPLES.flatMap(formatsOf))).toEqual(new Set(ALL_SAMPLES.flatMap(formatsOf)));
});

test('a further release with known formats adds no browser test, and replaces none', () => {
  const copies = ALL_SAMPLES.map((sample) => ({ ...sample }));
  const others = [
    { kind: 'page', session: { 'quorate-kept /how-to/new-guide/ names': 'node=a' } },
    { kind: 'page', local: { 'quorate.presenter.decks 1': '{"format":"quorate-deck","version":2}' } },
    { kind: 'work', link: '/labs/new-lab/#new-lab?new-lab=run:2-abc' },
    { kind: 'page', link: '/new-lesson/#new-widget?new-widget=size:1' },
  ];
  const chosen = chooseForBrowser([...ALL_SAMPLES, ...copies, ...others]);
  expect(chosen.map((sample) => ALL_SAMPLES.indexOf(sample))).toEqual(
    BROWSER_SAMPLES.map((sample) => ALL_SAMPLES.indexOf(sample)),
  );
});

test.each([
  ['storage key', { local: { 'quorate-new': 'yes' } }],
  ['version of a file', { file: { of: 'deck', text: '{"format":"quorate-deck","version":99}' } }],
  ['version of a link', { link: '/sandbox/#sandbox?sandbox=run:99-abc' }],
])('a new %s adds one browser test', (_, content) => {
  const sample = { kind: 'page', ...content };
  expect(chooseForBrowser([...ALL_SAMPLES, sample, { ...sample }])).toEqual([...BROWSER_SAMPLES, sample]);
});
