import { expect } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { button, press } from './support/buttons.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('help marks each control of a step, also if the marker loads late', async ({ page, network }) => {
  const complaints = collectPageErrors(page);
  const taskPane = page.getByRole('region', { name: 'Guide' });
  const sentence = taskPane.locator('.lab-sentence');
  const marked = page.locator('[data-marked]');
  // As on a slow connection, the code that marks a control arrives after the learner has asked for it.
  const releaseMarker = await network.hold('**/_astro/MarkerView.*.js');
  await page.goto('/en/labs/lab-01/');
  await expect(taskPane.locator('.guide-task')).toBeVisible();
  await expect(button(page, 'Type')).toHaveAttribute('aria-pressed', 'true');
  await button(page, 'Click').click();
  await expect(taskPane.locator('.lab-where')).toContainText('Datacenter → Cluster → Create Cluster');

  for (const number of [1, 2]) await button(page, `Help: hint ${number} of 2`).click();
  await button(page, 'Help: show me where').click();
  await expect(sentence).toHaveText('Select “Cluster” in the menu.');
  await press(page, 'Go there');
  await expect(sentence).toContainText('Create Cluster');
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await expect(marked).toHaveCount(0);
  releaseMarker();
  await expect(marked).toHaveText('Create Cluster');
  await expect(marked).toBeFocused();
  await button(page, 'Go there').click();
  await expect(marked).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(sentence).toContainText('In “Cluster Name”');
  await expectNoViolations(page);
  await page.getByLabel('Cluster Name').fill('prod');
  await expect(sentence).toContainText('Link 1');
  await marked.click();
  await expect(marked).toHaveText('Create');
  await marked.click();
  await expect(taskPane.locator('.guide-result')).toBeVisible();
  await expect(page.getByRole('dialog', { name: /Task viewer/ })).toBeVisible();

  await page.reload();
  await expect(button(page, 'Click')).toHaveAttribute('aria-pressed', 'true');
  await expect(taskPane.locator('.guide-result')).toBeVisible();
  expect(complaints).toEqual([]);
});
