import { expect, type Page, test } from '@playwright/test';
import { loadExercise } from '../../src/site/exercises/index.ts';
import { expectNoViolations } from './support/accessibility.ts';
import { expectFewButtons, goToNextStep } from './support/guide.ts';
import { collectPageErrors } from './support/page-errors.ts';

const PATIENT = { timeout: 60_000 };

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

async function expectFits(page: Page, state: string): Promise<void> {
  // Wait for the small cluster picture, because it reduces the space for the guide.
  await expect(page.locator('[data-picture] [data-node]').first()).toBeVisible(PATIENT);
  const hidden = await page.locator('.guide-text').evaluate((text) => text.scrollHeight - text.clientHeight);
  expect.soft(hidden, `hidden pixels in ${state}`).toBe(0);
  await expect(page.locator('.guide-actions')).toBeInViewport({ ratio: 0.99 });
  await expectFewButtons(page);
}

async function helpUntil(page: Page, offer: RegExp): Promise<void> {
  const help = page.locator('.guide-help');
  if (/Stelle zeigen|show me where/.test(await help.innerText())) await help.click();
  await expect(help).toHaveText(offer, PATIENT);
  await help.click();
}

for (const [lang, mode] of [
  ['de', 'click'],
  ['en', 'click'],
  ['de', 'type'],
] as const) {
  test(`each step of the first hour and its result fit the screen: ${lang}, ${mode}`, async ({ page }) => {
    test.setTimeout(400_000);
    const complaints = collectPageErrors(page);
    const { steps } = await loadExercise('first-hour', lang);
    await page.addInitScript((value) => localStorage.setItem('quorate-input-mode', value), mode);
    await page.goto(lang === 'de' ? '/first-hour/' : '/en/first-hour/');
    await expect(page.locator(mode === 'click' ? '.lab-where' : '.guide-task')).toBeVisible(PATIENT);
    for (const step of steps) {
      await expect(page.locator('.guide h2')).toHaveText(step.title);
      if (step.prediction) {
        await expectFits(page, `${step.id} prediction`);
        await page.locator('.lab-predict input').first().check();
        await page.keyboard.press('Enter');
      }
      await expect(page.locator('.guide-goals > li')).toHaveCount(step.goals.length);
      await expectFits(page, `${step.id} task`);
      await helpUntil(page, /für mich erledigen|do it for me/);
      for (const _ of step.questions) {
        await helpUntil(page, /Antwort zeigen|show the answer/);
        await page
          .getByRole('radio', { name: await page.locator('.lab-answered .answer-text').innerText() })
          .check();
        await page.keyboard.press('Enter');
      }
      await expect(page.locator('.lab-next')).toBeFocused(PATIENT);
      await expectFits(page, `${step.id} result`);
      if (step.id === 'lose') {
        await page.locator('.guide-steps > button').press('Enter');
        await expectNoViolations(page, { state: 'a result and the menu of steps' });
        await page.getByRole('button', { name: steps[0].title }).press('Enter');
        await expect(page.locator('.guide-result')).toContainText(steps[0].done);
        await page.locator('.guide-actions button').press('Enter');
      }
      await goToNextStep(page);
    }
    await expect(page.locator('.tour-figure')).toHaveCount(2);
    await expect(page.locator('.guide a, .guide-actions button')).toHaveCount(1);
    await expectFits(page, 'the end');
    expect(complaints).toEqual([]);
  });
}
