/** Data and links saved since 0.2.0 must still open without loss. */

import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { needsBrowser, RELEASES, type Sample } from '../released/samples.ts';
import { LONG_TIMEOUT } from './support/admin.ts';
import { answerCard } from './support/cards.ts';
import { expectRun, openSample, runStatusCommands } from './support/released.ts';
import { test } from './support/test.ts';
import { waitForWidget } from './support/widgets.ts';

const squeeze = (text: string) => text.replace(/\s/g, '');

/**
 * The page's text, each table row as one line, the terminal's text, what was entered, and the names that only a screen
 * reader gets.
 */
const readText = (page: Page) =>
  page.evaluate(() =>
    [
      document.body.innerText,
      ...[...document.querySelectorAll('tr')]
        .filter((row) => row.checkVisibility())
        .map((row) => row.innerText.replaceAll('\n', ' ')),
      document.querySelector('[data-pane=terminal]')?.textContent,
      ...[...document.querySelectorAll('[aria-label]')].map((element) => element.ariaLabel),
      ...[...document.images].map(({ alt }) => alt),
      ...[...document.querySelectorAll<HTMLInputElement>('input, textarea')].map(({ value }) => value),
      // The samples quote a chosen option as Playwright's accessibility tree prints it.
      ...[...document.querySelectorAll('option:checked')].map((one) => `"${one.textContent}" [selected]`),
      ...[...document.querySelectorAll<HTMLInputElement>('input:checked')].map(
        (one) => `"${one.ariaLabel ?? one.labels?.[0]?.textContent}" [checked]`,
      ),
      ...[...document.querySelectorAll('[aria-pressed=true]')].map((one) => `chosen: ${one.textContent}`),
    ]
      .join('\n')
      .replace(/[^\S\n]+/g, ' '),
  );

const unfold = (page: Page) =>
  page.locator('main details').evaluateAll((sections: HTMLDetailsElement[]) => {
    for (const section of sections) section.open = true;
  });

/** The values of all fields, and the labels of whatever is switched on. */
async function readSettings(page: Page): Promise<string[]> {
  const settings = await page
    .locator('input, select, textarea, [aria-pressed=true]')
    .evaluateAll((controls: HTMLInputElement[]) =>
      controls.flatMap((control) => {
        // The samples have an answer's digit key and text, without the verdict that its card adds.
        const answer = control.closest('.answer-card')?.querySelector('.answer-text')?.textContent;
        if (control.checked && answer) return [control.value, `${control.dataset.digit ?? ''}${answer}`];
        if (control.matches('[type=radio], [type=checkbox]'))
          return control.checked ? [control.value, control.labels?.[0]?.textContent] : [];
        if (control.matches('[aria-pressed]')) return [control.textContent, control.ariaLabel];
        return [control.value, control.ariaValueText, control.querySelector(':checked')?.textContent];
      }),
    );
  return settings.flatMap((setting) => (setting ? squeeze(setting) : []));
}

const readPictures = (page: Page) =>
  page
    .locator('img')
    .evaluateAll((all: HTMLImageElement[]) => all.map((img) => `${img.naturalWidth}x${img.naturalHeight}`));

async function expectProgress(page: Page, { expected: { kept } }: Sample) {
  await expect(page.locator('a[data-next-step]')).toContainText(/^(Continue: |Start the )/);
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
  await expect(page.locator('.question-label')).toHaveText(
    new RegExp(`^(Question|Frage) ${position} (of|von) ${count}$`),
  );
  await expect
    .poll(() => readSettings(page))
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

/** Two answers of "A node is down" now quote what the reader sees. */
const REWORDED_ANSWERS = {
  'Without quorum': 'No quorum or Quorate: No',
  'With HA': 'started, fence or recovery, on the failed node',
};

const BY_KIND = {
  work: expectWork,
  run: expectRun,
  progress: expectProgress,
  quiz: expectQuiz,
  cards: expectCards,
};

for (const { version, made, samples } of RELEASES.slice(1))
  for (const sample of samples.filter(needsBrowser)) {
    test(`${version}, ${sample.name}`, async ({ page }) => {
      const { says = [], matches = [], settings = [], pictures = [] } = sample.expected.kept;
      await openSample(page, { clock: made, ...sample });
      if (sample.kind in BY_KIND) await BY_KIND[sample.kind](page, sample);
      else if (sample.id) await waitForWidget(page, sample.id);
      await expectGuideProgress(page, sample);
      const read = async () => {
        if (sample.unfolds) await unfold(page);
        return readText(page);
      };
      // The page may have to replay a saved run or set up a whole deck first.
      for (const text of says) await expect.poll(read, LONG_TIMEOUT).toContain(text);
      for (const pattern of matches) await expect.poll(read, LONG_TIMEOUT).toMatch(new RegExp(pattern, 'i'));
      await expect
        .poll(() => readSettings(page))
        .toEqual(expect.arrayContaining(settings.map((one) => squeeze(REWORDED_ANSWERS[one] ?? one))));
      await expect.poll(() => readPictures(page)).toEqual(expect.arrayContaining([...pictures]));
    });
  }
