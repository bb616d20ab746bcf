/** Released routes and samples on their pages. Their content is checked in tests/unit/released. */
import { expect, type Page } from '@playwright/test';
import { mergedLessons } from '../../src/site/course/merged-lessons.ts';
import {
  ANCHORS,
  LINKS,
  linkKind,
  needsBrowser,
  ROUTES,
  type Sample,
  samplesOf,
} from '../released/samples.ts';
import { expectRun, openSample } from './support/released.ts';
import { test } from './support/test.ts';
import { waitForWidget } from './support/widgets.ts';
import { openMenu } from './support/workbench.ts';

async function expectChosen(page: Page, { expected }: Sample) {
  const chosen = (expected.kept.chosen ?? []).map((field) => field.split('|')[0]);
  const fields = page
    .locator('main')
    .locator('select, textarea, input:checked, input:not([type="radio"], [type="checkbox"])');
  await expect
    .poll(() => fields.evaluateAll((all: HTMLInputElement[]) => all.map(({ value }) => value)))
    .toEqual(expect.arrayContaining(chosen));
}

/** The address at which a released one ends. `merged-lessons.spec.ts` follows such a link in the browser. */
const currentAddress = (address: string) =>
  mergedLessons().reduce(
    (now, { page, successorPage }) => now.replace(`/${page}/`, `/${successorPage}/`),
    address,
  );

test('every released route answers', async ({ baseURL }) => {
  const missing = [];
  for (const route of ROUTES) {
    const { status } = await fetch(new URL(route, baseURL), { method: 'HEAD' });
    if (status !== 200) missing.push(`${route}: ${status}`);
  }
  expect(missing).toEqual([]);
});

test('every released anchor is still on its page', async ({ request }) => {
  const missing = [];
  for (const [route, anchors] of ANCHORS) {
    const html = await (await request.get(currentAddress(route))).text();
    missing.push(...[...anchors].filter((id) => !html.includes(` id="${id}"`)).map((id) => `${route}#${id}`));
  }
  expect(missing).toEqual([]);
});

for (const sample of samplesOf('run').filter(needsBrowser)) {
  test(`released run: ${sample.name}`, async ({ page }) => {
    await openSample(page, sample);
    await expectRun(page, sample);
  });
}

test('every released link to an explorable finds it on its page', async ({ request }) => {
  for (const { id, link = '' } of LINKS.filter((sample) =>
    ['explorable', 'figure', 'game'].includes(linkKind(sample)),
  )) {
    const html = await (await request.get(currentAddress(link))).text();
    expect.soft(html.includes(` id="${id}"`), link).toBe(true);
  }
});

for (const sample of samplesOf('fields')) {
  test(`released setting: ${sample.name}`, async ({ page }) => {
    const { theme, isPlain, chosen } = sample.expected.kept;
    await openSample(page, sample);
    if (sample.id) await openMenu(await waitForWidget(page, sample.id));
    if (chosen) await expectChosen(page, sample);
    if (theme) await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
    if (isPlain) await expect(page.getByRole('button', { name: /full terminal/i })).toBeVisible();
  });
}

for (const sample of samplesOf('talk')) {
  test(`released ${sample.name}`, async ({ page }) => {
    const { view = '', format = '', slide = '', presenter = [] } = sample.expected.kept;
    await openSample(page, sample);
    await expect(page.locator('.slide[data-place="current"]')).toHaveId(slide);
    await expect(page.locator('html')).toHaveAttribute('data-deck', view);
    await expect(page.locator('html')).toHaveAttribute('data-format', format);
    for (const text of presenter) await expect(page.locator('body')).toContainText(text);
  });
}
