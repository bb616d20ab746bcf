import { expect, type Page } from '@playwright/test';
import { loadExercise } from '#site/exercises/index.ts';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { button } from './support/buttons.ts';
import { LabDriver } from './support/lab-driver.ts';
import { expectWorkbenchInView } from './support/lab-layout.ts';
import { goToNextStep } from './support/task-pane.ts';
import { test } from './support/test.ts';
import { changeLanguage } from './support/workbench.ts';

const TASK = ['.guide-task', '.guide-actions'];

const joinCluster = await loadExercise('LAB-01', 'de');
const loseQuorum = await loadExercise('LAB-02', 'de');

test.use({ viewport: { width: 1366, height: 768 } });

async function expectInView(page: Page, selectors: readonly string[]): Promise<void> {
  for (const selector of selectors) await expect(page.locator(selector)).toBeInViewport({ ratio: 0.99 });
}

test('a prediction, a fault and a question are handled with the keyboard alone, on one screen', async ({
  page,
}) => {
  const hands = new LabDriver(page, loseQuorum);
  await hands.open();
  await hands.solve(loseQuorum.steps[0]);
  await expectWorkbenchInView(page, 'the second step');
});

test('a lab is done by keyboard, and the attempt survives a link to the lesson and a change of language', async ({
  page,
}) => {
  const hands = new LabDriver(page, joinCluster);
  await hands.open();
  await hands.solve(joinCluster.steps[0]);
  const { hash } = new URL(await hands.link());

  await page.goto(`/clustering/what-a-cluster-is/${hash}`, { waitUntil: 'commit' });
  await expect(page.locator('.guide-steps > button')).toHaveText('Schritt 2 von 3');
  await expect(page.locator('.guide-goals')).toContainText('Offen: PMX2 sieht');
  for (const step of joinCluster.steps.slice(1)) {
    await expectWorkbenchInView(page, step.id);
    await hands.solve(step);
  }
  const figures = (await page.locator('.lab-figures').innerText()).match(/\d[\d:]*/g);
  // The finished lab counts its lesson, and so leads to the next one.
  await expect(page.getByRole('link', { name: 'Weiter: Live-Migration' })).toBeVisible();
  await page.getByRole('button', { name: 'Fehler vorführen' }).click();
  await page.getByRole('button', { name: 'Korrektur vorführen' }).click();
  await expect(page.locator('.guide h2')).toHaveText(joinCluster.mistake.wayBack.title);
  await changeLanguage(page, 'English');
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  await expect(page.getByRole('link', { name: 'Continue: Live migration' })).toBeVisible();
  await page.goto('/en/clustering/what-a-cluster-is/');
  await expect(page.getByRole('link', { name: 'Continue lab' })).toBeHidden();
  await page.getByRole('link', { name: /^Try it in a lab/ }).click();
  await expect(page.locator('.lab-figures')).toHaveText(`Simulated time: ${figures?.[0]} · Your actions: 6`);
});

test('a paper lab is reached by its old anchor and keeps its answers', async ({ page }) => {
  await page.goto('/en/availability/formula/#l2-1', { waitUntil: 'commit' });
  await expect(page.locator('astro-island:not([ssr]) .lab-paper')).toBeVisible();
  await page.locator('.question input').fill('99.932');
  await page.keyboard.press('Enter');
  await expect(page.locator('.lab-answered')).toBeVisible();
  await expect(page.locator('.question input')).toBeFocused();
  await page.getByRole('link', { name: 'Deutsch' }).click();
  await expect(page.locator('.lab-answered')).toContainText('99,93');
  await expectNoViolations(page, { within: '.lab-paper' });
});

test('a lab starts after a failed download is retried, and its first step works on a phone', async ({
  page,
  network,
}) => {
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.setViewportSize({ width: 390, height: 844 });
  const restore = await network.fail('**/task-pane-parts.*.js');
  await page.goto('/en/labs/lab-02/');
  const retry = page.getByRole('button', { name: /^(Retry|Try again)/ });
  await expect(retry).toBeVisible();
  restore();
  await retry.click();
  await button(page, 'Skip').click();
  await page.getByRole('button', { name: /^Help: hint/ }).click();
  await button(page, 'Terminal').click();
  await expect(page.locator('[data-picture]')).toBeHidden();
  await page.getByRole('button', { name: 'Power off PMX2' }).click();
  await expect(page.locator('[data-picture]'), 'a fault brings the picture to the front').toBeInViewport();
  await page.getByRole('radio', { name: 'cluster not ready' }).check();
  await expectNoViolations(page);
  await page.keyboard.press('Enter');
  await expectInView(page, ['.guide-result']);
  await goToNextStep(page);
  await expect(page.locator('.guide-steps > button')).toHaveText('Step 2 of 4');
  await expectInView(page, TASK);
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the lesson and the lab page show the steps', async ({ page }) => {
    for (const path of ['/en/clustering/what-a-cluster-is/', '/en/labs/lab-01/']) {
      await page.goto(path);
      await expect(page.locator('.lab-sheet').getByText('pvecm create pve-cluster')).toBeVisible();
    }
  });
});
