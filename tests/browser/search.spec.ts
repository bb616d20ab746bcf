/** Queries as admins type them, against the index of the built site. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { loadTickets } from '../../src/site/exercises/tickets.ts';
import { createSearch } from '../../src/site/search/engine.ts';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';

const QUERIES = readFileSync('tests/browser/search-queries.txt', 'utf8')
  .split('\n')
  .filter((line) => /^\w/.test(line))
  .map((line) => line.split(' | '));

for (const [lang, root] of [
  ['de', '/'],
  ['en', '/en/'],
]) {
  test(`everyday queries find their answer (${lang})`, async ({ request }) => {
    const search = createSearch(await (await request.get(`${root}search.json`)).json());
    const queries = QUERIES.filter(([language]) => language === lang);
    expect(queries.length).toBeGreaterThanOrEqual(40);
    const missed = queries.flatMap(([, query, answers]) => {
      const hits = search(query);
      if (answers === '-')
        return hits.filter(({ isWeak }) => !isWeak).map(({ page }) => `${query}: ${page.path}`);
      const leading = answers.startsWith('!')
        ? hits.slice(0, 1).filter(({ isWeak }) => !isWeak)
        : hits.slice(0, 3);
      const first = leading.map(({ page }) => page.path);
      const wanted = answers.replace('!', '').split(' ');
      const isAnswered = first.some(
        (path) => wanted.includes(path) || wanted.includes(path.replace(/\/$/, '')),
      );
      return isAnswered
        ? []
        : [
            `${query}: ${hits
              .slice(0, 3)
              .map(({ page }) => page.path)
              .join(', ')}`,
          ];
    });
    expect(missed).toEqual([]);
  });

  test(`the index has every ticket and no cause (${lang})`, async ({ request }) => {
    const index = await (await request.get(`${root}search.json`)).text();
    for (const { summary, compiled } of await loadTickets(lang)) {
      expect(index).toContain(`drills/#${summary.id}`);
      for (const { label } of Object.values(compiled.texts.variants)) expect(index).not.toContain(label);
    }
  });
}

test('the search says when nothing fits, and labels what it shows instead', async ({ page }) => {
  await page.goto('/en/');
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('searchbox').fill('Kubernetes snapshots');
  await expect(dialog.getByRole('status')).toContainText('No good match', { timeout: 15_000 });
  await expect(dialog.getByRole('listitem').first()).toContainText('partial match');
  await expect(dialog.getByRole('listitem').filter({ hasNotText: 'partial match' })).toHaveCount(0);
});

test('a pasted error message leads to its guide, and markup stays text', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto('/en/clustering/quorum/');
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog');
  await page.keyboard.type('<b>TASK ERROR: VM is locked (backup)</b>');
  await expect(dialog.getByRole('status')).toContainText('<b>TASK ERROR', { timeout: 15_000 });
  await expect(dialog.getByRole('listitem').first()).toContainText('Unlock a guest How-to guide');
  await expectNoViolations(page);
  await expectNoSidewaysScroll(page);
  await dialog.getByRole('link').first().click();
  await expect(page).toHaveURL(/\/en\/how-to\/unlock-guest\/$/);
});
