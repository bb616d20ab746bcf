/** Runs the search on the built index. These tests use no page, so they start no browser. */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { cached } from '#site/build/graph.ts';
import { loadTickets } from '#site/exercises/tickets.ts';
import { createSearch, type Hit } from '#site/search/engine.ts';
import { LANGUAGES } from './support/accessibility.ts';
import { documentAt, textAt } from './support/built-site.ts';
import { test } from './support/test.ts';

// One worker runs them all, so that it reads each index once.
test.describe.configure({ mode: 'default' });

/** Queries as admins type them. */
const QUERIES = readFileSync('tests/browser/search-queries.txt', 'utf8')
  .split('\n')
  .filter((line) => /^\w/.test(line))
  .map((line) => line.split(' | '));

/** A message as another cluster prints it. */
const withOwnNames = (message: string): string =>
  message
    .replaceAll('PMX1', 'hv-north')
    .replaceAll('PMX2', 'berlin')
    .replaceAll(/\b10[01]\b/g, '2417')
    .replaceAll('tank', 'ssdpool')
    .replaceAll('vmdata', 'fast-zfs');

/** Both languages list the same messages, so each is asked in one form. */
const ASKED = {
  de: (message: string) => message,
  en: (message: string) => `Mar 04 11:02:13 hv-north pvedaemon[812]: ${withOwnNames(message)}`,
};

const searchIn = cached((root) => createSearch(JSON.parse(textAt(`${root}search.json`))));

function isAnswered(hits: readonly Hit[], answers: string): boolean {
  if (answers === '?') return hits[0]?.isUnknownMessage;
  if (answers === '-') return hits.every(({ isWeak }) => isWeak);
  const leading = answers.startsWith('!')
    ? hits.slice(0, 1).filter(({ isWeak }) => !isWeak)
    : hits.slice(0, 3);
  const wanted = answers.replace('!', '').split(' ');
  return leading.some(
    ({ page }) => wanted.includes(page.path) || wanted.includes(page.path.replace(/\/$/, '')),
  );
}

test('everyday queries find their answer', () => {
  for (const { lang, root } of LANGUAGES) {
    const queries = QUERIES.filter(([language]) => language === lang);
    expect(queries.length).toBeGreaterThanOrEqual(40);
    const missed = queries.flatMap(([, query, answers]) => {
      const hits = searchIn(root)(query);
      return isAnswered(hits, answers) ? [] : `${query}: ${hits.slice(0, 3).map(({ page }) => page.path)}`;
    });
    expect.soft(missed, lang).toEqual([]);
  }
});

test('every listed message finds its entry or its guide', () => {
  for (const { lang, root } of LANGUAGES) {
    const path = 'how-to/error-messages/';
    const entries = documentAt(root + path).querySelectorAll('[data-message]');
    expect(entries.length).toBeGreaterThan(100);
    const missed = entries.flatMap((entry) => {
      const guide = entry.querySelector('span[data-pagefind-ignore] a')?.getAttribute('href');
      const wanted = guide?.slice(root.length) ?? `${path}#${entry.id}`;
      return entry
        .querySelectorAll('dt')
        .map(({ text }) => ASKED[lang](text))
        .filter((query) => {
          const [first] = searchIn(root)(query);
          return first?.page.path !== wanted || first.isWeak;
        });
    });
    expect.soft(missed, lang).toEqual([]);
  }
});

test('the index has every ticket and no cause', async () => {
  for (const { lang, root } of LANGUAGES) {
    const index = textAt(`${root}search.json`);
    for (const { summary, compiled } of await loadTickets(lang)) {
      expect(index).toContain(`drills/#${summary.id}`);
      for (const { label } of Object.values(compiled.texts.variants)) expect(index).not.toContain(label);
    }
  }
});
