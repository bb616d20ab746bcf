import { expect } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { goToNextStep } from './support/guide.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';

const PATIENT = { timeout: 60_000 };

test.describe.configure({ timeout: 180_000 });
test.use({ viewport: { width: 1366, height: 768 } });

test('LAB-01 is done by clicking, with help that is counted', async ({ page, network }) => {
  const complaints = collectPageErrors(page);
  const guide = page.getByRole('region', { name: 'Guide' });
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const sentence = guide.locator('.lab-sentence');
  const marked = page.locator('[data-marked]');
  // As on a slow connection, the web interface arrives after its page was asked for.
  const releasePage = await network.hold('**/_astro/WebInterface.*.js');
  await page.goto('/en/labs/lab-01/');
  await expect(guide.locator('.guide-task')).toBeVisible(PATIENT);
  await expect(button('Type')).toHaveAttribute('aria-pressed', 'true', PATIENT);
  await button('Click').click();
  await expect(guide.locator('.lab-where')).toContainText('Datacenter → Cluster → Create Cluster');

  const takeHints = async () => {
    for (const number of [1, 2]) await button(`Help: hint ${number} of 2`).click();
  };
  await takeHints();
  await button('Help: show me where').click();
  await expect(sentence).toHaveText('Select “Cluster” in the menu.');
  await button('Go there').press('Enter');
  await expect(sentence).toContainText('Create Cluster');
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await expect(marked).toHaveCount(0);
  releasePage();
  await expect(marked).toHaveText('Create Cluster');
  await expect(marked).toBeFocused();
  await button('Go there').click();
  await expect(marked).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(sentence).toContainText('In “Cluster Name”');
  await expectNoViolations(page);
  await page.getByLabel('Cluster Name').fill('prod');
  await expect(sentence).toContainText('Link 1');
  await marked.click();
  await expect(marked).toHaveText('Create');
  await marked.click();
  await expect(guide.locator('.guide-result')).toBeVisible(PATIENT);
  await expect(page.getByRole('dialog', { name: /Task viewer/ })).toBeVisible();

  await page.reload();
  await expect(button('Click')).toHaveAttribute('aria-pressed', 'true', PATIENT);
  await goToNextStep(page);
  await takeHints();
  await expect(guide.locator('.click-path')).toContainText('Link 1: 10.10.20.12');
  await button('Help: show me where').click();
  await button('Help: do it for me').click();
  await expect(page.getByRole('dialog', { name: 'Cluster Join', exact: true })).toBeVisible(PATIENT);
  await expect(button('Help: stop')).toBeFocused();
  await goToNextStep(page);

  await expect(guide.locator('.lab-where')).toContainText(/PMX1 echo hello .*PMX2 cat /);
  await page.locator('[data-control="tab:PMX1"]').click();
  await button('Open the terminal of PMX1').click();
  await expect(page.locator('[data-pane=terminal] :focus')).toBeAttached();
  await page.keyboard.type('touch /etc/pve/probe.txt\n');
  await guide.getByRole('radio', { name: 'Yes' }).check(PATIENT);
  await page.keyboard.press('Enter');
  await goToNextStep(page);
  await expect(guide).toContainText('Finished with help (hints: 6, solutions shown: 1)');
  expect(complaints).toEqual([]);
});
