/** One released sample of each format opens on its page without loss. `tests/unit/released/` opens the others. */

import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { BROWSER_SAMPLES } from '../released/browser-samples.ts';
import { readSettings, readText, squeeze, wantedSettings } from '../released/read-page.ts';
import { linkKind, madeAt, RELEASES, type Sample } from '../released/samples.ts';
import { LONG_TIMEOUT } from './support/admin.ts';
import { answerCard } from './support/cards.ts';
import { expectRun, openSample, runStatusCommands } from './support/released.ts';
import { test } from './support/test.ts';
import { waitForWidget } from './support/widgets.ts';
import { openMenu } from './support/workbench.ts';

const unfold = (page: Page) =>
  page.locator('main details').evaluateAll((sections: HTMLDetailsElement[]) => {
    for (const section of sections) section.open = true;
  });

const readPictures = (page: Page) =>
  page
    .locator('img')
    .evaluateAll((all: HTMLImageElement[]) => all.map((img) => `${img.naturalWidth}x${img.naturalHeight}`));

async function expectProgress(page: Page, { expected: { kept } }: Sample) {
  await expect(page.locator('a[data-next-step]')).toContainText(
    /^(Continue: |Start the |Weiter: |Den Kurzkurs beginnen)/,
  );
  const address = page.url();
  await page.goto('/en/progress/');
  const openedLast = page.locator('[data-opened-last] a');
  if (kept.goesOnAt) await expect(openedLast).toHaveAttribute('href', `/en${kept.goesOnAt}`);
  await page.goto('/en/getting-started/');
  const read = page.locator('a[data-lesson]:not([data-section=scores]):has(.read-mark:not([hidden]))');
  await expect
    .poll(() => read.evaluateAll((links) => links.map((link) => link.getAttribute('href')).sort()))
    .toEqual(kept.read?.map((path) => `/en${path}`).sort());
  await page.goto(address);
}

async function expectQuiz(page: Page, { expected: { kept } }: Sample) {
  const [position, count] = kept.counts?.[0]?.split('/') ?? [];
  if (kept.wrong) return expect(page.locator('.quiz-score')).toContainText(`${position} von ${count}`);
  await expect(page.locator('.question-label')).toHaveText(
    new RegExp(`^(Question|Frage) ${position} (of|von) ${count}$`),
  );
  await expect
    .poll(() => page.evaluate(readSettings))
    .toEqual(expect.arrayContaining(kept.answer?.[0]?.split('|').map(squeeze) ?? []));
  await expect(page.locator('.quiz [data-verdict]')).toHaveAttribute('data-verdict', kept.verdict ?? '');
}

async function expectCards(page: Page, { expected: { kept } }: Sample) {
  const front = page.locator('.cards button.card-front');
  const seen = [];
  for (const _ of kept.due ?? []) {
    const asked = page.locator('.cards :is(.card-term, .card-question, .quiz-question)');
    seen.push(squeeze(await asked.innerText()));
    if (await front.isVisible()) await front.click();
    else await answerCard(page);
    await page.locator('.cards :is(.card-grades, .quiz-actions) button').last().click();
    await expect(page.locator('.card-grades:visible, .cards [data-verdict]')).toHaveCount(0);
  }
  expect(seen).toEqual(kept.due?.map(squeeze));
}

async function expectWork(page: Page, sample: Sample) {
  const { step, saved = [] } = sample.expected.kept;
  if (step)
    await expect(page.locator('[data-workbench]')).toContainText(
      new RegExp(`(Schritt|Step) ${step} (von|of)`),
    );
  await runStatusCommands(page, sample);
  if (!sample.saves) return;
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: new RegExp(sample.saves, 'i') }).click();
  const file = readFileSync(await (await download).path(), 'utf8');
  for (const text of saved) expect(file).toContain(text);
}

async function expectGuideProgress(page: Page, { expected: { kept } }: Sample) {
  for (const answer of kept.answers ?? []) {
    const [question, option] = answer.split('=');
    const line = option
      ? page.locator(`#check-${question} [data-said="${option}"]`)
      : page.locator('[data-said]', { hasText: answer });
    await expect(line).toBeVisible();
  }
  if (!kept.ticked) return;
  const ticked = page.locator('.guide-step[data-state="done"]');
  await expect(ticked).toHaveCount(kept.ticked.length);
  for (const id of kept.ticked) await expect(ticked.locator(`[id="${id}"]`)).toHaveCount(1);
}

async function expectFields(page: Page, { id, expected }: Sample) {
  const { theme, isPlain } = expected.kept;
  if (id) await openMenu(await waitForWidget(page, id));
  if (theme) await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
  if (isPlain) await expect(page.getByRole('button', { name: /full terminal/i })).toBeVisible();
}

async function expectChosen(page: Page, chosen: readonly string[]) {
  const fields = page
    .locator('main')
    .locator('select, textarea, input:checked, input:not([type="radio"], [type="checkbox"])');
  await expect
    .poll(() => fields.evaluateAll((all: HTMLInputElement[]) => all.map(({ value }) => value)))
    .toEqual(expect.arrayContaining(chosen.map((field) => field.split('|')[0])));
}

async function expectTalk(page: Page, { expected }: Sample) {
  const { view = '', format, slide = '', presenter = [] } = expected.kept;
  await expect(page.locator('.slide[data-place="current"]')).toHaveId(slide);
  await expect(page.locator('html')).toHaveAttribute('data-deck', view);
  if (format) await expect(page.locator('html')).toHaveAttribute('data-format', format);
  for (const text of presenter) await expect(page.locator('body')).toContainText(text);
}

async function expectBet(page: Page, { id = '', expected }: Sample) {
  const bet = await waitForWidget(page, id);
  for (const duration of expected.kept.durations ?? [])
    await expect(bet).toContainText(`Ihre Wette: ${duration}`);
}

async function waitForGame(page: Page, { id }: Sample) {
  const game = page.locator(`#${id}`);
  await game.scrollIntoViewIfNeeded();
  await expect(game.locator('astro-island:not([ssr])')).toHaveCount(1);
}

const BY_KIND = {
  fields: expectFields,
  talk: expectTalk,
  durations: expectBet,
  work: expectWork,
  run: expectRun,
  progress: expectProgress,
  quiz: expectQuiz,
  cards: expectCards,
};

for (const { version, samples } of RELEASES)
  for (const sample of samples.filter((one) => BROWSER_SAMPLES.includes(one))) {
    test(`${version}, ${sample.name}`, async ({ page }) => {
      const { says = [], matches = [], settings, pictures = [], chosen } = sample.expected.kept;
      await openSample(page, { ...sample, clock: madeAt(sample) });
      if (sample.kind in BY_KIND) await BY_KIND[sample.kind](page, sample);
      else if (linkKind(sample) === 'game') await waitForGame(page, sample);
      else if (sample.id) await waitForWidget(page, sample.id);
      if (chosen && sample.kind !== 'run') await expectChosen(page, chosen);
      await expectGuideProgress(page, sample);
      const read = async () => {
        if (sample.unfolds) await unfold(page);
        return page.evaluate(readText);
      };
      // The page may have to replay a saved run or set up a whole deck first.
      for (const text of says) await expect.poll(read, LONG_TIMEOUT).toContain(text);
      for (const pattern of matches) await expect.poll(read, LONG_TIMEOUT).toMatch(new RegExp(pattern, 'i'));
      await expect
        .poll(() => page.evaluate(readSettings))
        .toEqual(expect.arrayContaining(wantedSettings(settings)));
      await expect.poll(() => readPictures(page)).toEqual(expect.arrayContaining([...pictures]));
    });
  }
