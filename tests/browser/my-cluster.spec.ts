import { expect } from '@playwright/test';
import { EXAMPLE } from '#widgets/activities/my-cluster/example.ts';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { press } from './support/buttons.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

test('a pasted cluster gets a verdict and a fix, and is shared without its names', async ({ page }) => {
  const complaints = collectPageErrors(page);
  const finished = page.getByText('Simulation finished');
  await page.goto('/en/my-cluster/');
  await expect(page.locator('astro-island[ssr]:has(#my-cluster)')).toHaveCount(0);
  await page.getByRole('textbox', { name: 'Command output' }).focus();
  await page.keyboard.insertText(`<img src=x> secret remark\n${EXAMPLE}`);
  await press(page, 'Analyse');
  await expect(page.getByRole('heading', { name: 'Report for “office”' })).toBeFocused();
  await expect(finished).toBeVisible();
  await expect(page.locator('#mc-verdict')).toContainText(/Action needed.*critical risk/);
  await expect(page.locator('#mc-verdict')).toBeInViewport();
  await expect(page.getByText('The data is from 2 March 2026')).toBeInViewport();
  await press(page, 'Copy link');
  await expect(page.getByText('Names and addresses were replaced')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());

  const risk = page.locator('#mc-risk-loneDisk');
  await press(risk, /^Try this fix/);
  await press(risk, 'Copy for atlas');
  await expect(risk.getByText('Copied.')).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/^zpool attach 'tank' 'sdc'/);
  await expect(risk).toContainText('the fix removes this risk');
  await expect(
    risk
      .getByRole('row', { name: /^Disk in tank on atlas/ })
      .first()
      .getByRole('cell'),
  ).toContainText(['SUSPENDED', 'DEGRADED']);
  await expect(page.locator('#mc-risk-noReplica').getByRole('button')).toHaveText([
    'How to fix it',
    'Try this fix',
  ]);
  await expect(page.getByRole('row', { name: /^Node atlas/ })).toContainText('Back on boreas');
  const row = page.getByRole('row', { name: /^Node boreas/ });
  await row.getByRole('button', { name: 'No replica on another node' }).click();
  await expect(page.locator('#mc-risk-noReplica')).toBeFocused();
  await page.locator('summary', { hasText: 'Recognised input' }).press('Enter');
  await expect(page.locator('.mc-lines').getByText('<img src=x> secret remark')).toBeVisible();
  await page.locator('summary', { hasText: 'Change assumptions' }).press('Enter');
  await page.evaluate(() => scrollTo(0, 0));
  await expectNoViolations(page, { within: '#my-cluster' });
  expect(new URL(page.url()).hash).toBe('');
  await page.reload();
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toMatch(
    /atlas|secret|my-cluster-workbench/,
  );

  await page.setViewportSize({ width: 320, height: 700 });
  await page.goto(link);
  await expect(finished).toBeVisible();
  await expect(page.getByText('Its commands do not fit the real cluster')).toBeVisible();
  await expect(page.locator('#my-cluster')).toContainText('Back on node2');
  await expect(page.locator('#my-cluster')).not.toContainText(/atlas|192\.0/);
  await expectNoSidewaysScroll(page);
  expect(complaints).toEqual([]);
});

test('a failure opens in the workbench, and the report survives Back and a switch of language', async ({
  page,
}) => {
  await page.goto('/en/my-cluster/');
  await expect(page.locator('astro-island[ssr]:has(#my-cluster)')).toHaveCount(0);
  await page.getByRole('button', { name: 'Load example' }).click();
  await expect(page.getByRole('heading', { name: 'Report for “office”' })).toBeVisible();
  const open = page.getByRole('button', { name: 'Open: Node atlas' });
  await open.click();
  const bench = page.getByRole('dialog', { name: 'Failure: Node atlas' });
  await expect(bench.locator('[data-pane="cluster"]')).toContainText('No power');
  await expectNoViolations(page, { within: 'dialog[open]', bothThemes: false });
  await page.goBack();
  await expect(bench).toBeHidden();
  await expect(open).toBeFocused();
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toMatch(
    /atlas|my-cluster-workbench/,
  );
  await page.getByRole('link', { name: 'Deutsch' }).click();
  await expect(page.getByRole('heading', { name: /^Bericht.*office/ })).toBeVisible();
  expect(new URL(page.url()).hash).toBe('');
  expect(await page.evaluate(() => JSON.stringify(sessionStorage))).not.toContain('my-cluster-switch');
});

test('the verdict stays provisional after a cancel', async ({ page }) => {
  await page.goto('/en/my-cluster/');
  await expect(page.locator('astro-island[ssr]:has(#my-cluster)')).toHaveCount(0);
  // A worker that gets no request keeps the simulation running.
  await page.evaluate(() => {
    Worker.prototype.postMessage = () => undefined;
  });
  await page.getByRole('button', { name: 'Load example' }).click();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByText('Cancelled. The report is incomplete.')).toBeVisible();
  await expect(page.locator('#mc-verdict')).toContainText('Provisional');
});

test('on a phone, the fixes and what is never checked are folded, and print shows them', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/my-cluster/');
  await expect(page.locator('astro-island[ssr]:has(#my-cluster)')).toHaveCount(0);
  await page.getByRole('button', { name: 'Beispiel laden' }).click();
  const list = page.locator('.mc-never');
  await expect(list.getByText(/Nie geprüft/)).toBeVisible();
  await expect(list).not.toContainText('Bootloader', { useInnerText: true });
  await expect(page.getByText('zpool attach')).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByText('zpool attach')).toBeVisible();
  await expect(list).toContainText('Bootloader', { useInnerText: true });
});
