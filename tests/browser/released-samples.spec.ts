/** The released samples that need a browser open on their pages without loss. `tests/unit/released/` opens the others. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { BROWSER_SAMPLES } from '../released/browser-samples.ts';
import { readSettings, readText, wantedSettings } from '../released/read-page.ts';
import { madeAt, RELEASES, type Sample } from '../released/samples.ts';
import { expectRun, openSample, runStatusCommands } from './support/released.ts';
import { test } from './support/test.ts';
import { waitForWidget } from './support/widgets.ts';
import { openMenu } from './support/workbench.ts';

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

const BY_KIND = { fields: expectFields, talk: expectTalk, work: expectWork, run: expectRun };

for (const { version, samples } of RELEASES)
  for (const sample of samples.filter((one) => BROWSER_SAMPLES.includes(one))) {
    test(`${version}, ${sample.name}`, async ({ page }) => {
      const { says = [], matches = [], settings, chosen } = sample.expected.kept;
      await openSample(page, { ...sample, clock: madeAt(sample) });
      if (sample.kind in BY_KIND) await BY_KIND[sample.kind](page, sample);
      else if (sample.id) await waitForWidget(page, sample.id);
      if (chosen && sample.kind !== 'run') await expectChosen(page, chosen);
      const read = () => page.evaluate(readText);
      for (const text of says) await expect.poll(read).toContain(text);
      for (const pattern of matches) await expect.poll(read).toMatch(new RegExp(pattern, 'i'));
      await expect
        .poll(() => page.evaluate(readSettings))
        .toEqual(expect.arrayContaining(wantedSettings(settings)));
    });
  }
