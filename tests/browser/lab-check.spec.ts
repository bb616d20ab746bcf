import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { build, collect } from '../unit/my-cluster/lab-check/builds.ts';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { press } from './support/buttons.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';

test('pasted output is checked with its own node names, and only the verdicts are saved', async ({
  page,
}) => {
  const output = collect(build('ha', 'PMX1# pvesr disable 100-0'))
    .replaceAll('PMX1', 'castor')
    .replaceAll('PMX2', 'pollux');
  const complaints = collectPageErrors(page);
  const goal = (key: string) => page.locator(`[data-goal="${key}"]`);
  const box = page.getByRole('textbox', { name: 'Command output' });

  await page.goto('/en/nested-lab/#build-the-dual-node-and-check-it');
  await page.getByRole('link', { name: 'checking your work' }).click();
  await page.waitForURL(/build-cluster/);
  await expect(page.locator('astro-island[ssr]:has(#lab-check)')).toHaveCount(0);
  await expect(goal('cluster/members')).toHaveText('PMX1 sees a 2-node cluster');
  await expect(page.getByRole('button', { name: /example/i })).toHaveCount(0);
  await box.fill('hello');
  await press(page, 'Check my build');
  await expect(page.locator('#lab-check [role=alert]')).not.toBeEmpty();
  expect(page.workers()).toEqual([]);

  await box.fill(output);
  await press(page, 'Check my build');
  await expect(page.locator('.lc-summary')).toContainText(
    '14 of the 15 goals that the output can show. Not met: 1.',
  );
  await expect(page.locator('.lc-summary')).toBeFocused();
  await expect(goal('cluster/members')).toHaveText('Met castor sees a 2-node cluster');
  await expect(goal('replication/replicates')).toContainText(/Not met.*pvesr enable 100-0/);
  await expect(goal('failover/recovered')).toContainText(/Check by hand.*journalctl -u pve-ha-crm/);
  await expect(page.locator('.lc-tasks .click-path')).toHaveCount(6);
  await page.getByText('How to do it').first().press('Enter');
  await expect(page.locator('.lc-tasks .click-path b').first()).toBeVisible();
  await expectNoViolations(page, { within: '#lab-check' });
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);

  await page.reload();
  await page.locator('#lab-check').scrollIntoViewIfNeeded();
  await expect(page.locator('.lc-summary')).toContainText('This is the result of your check on');
  await expect(goal('replication/replicates')).toHaveAttribute('data-verdict', 'unmet');
  await expect(goal('failover/recovered')).toContainText('After the test');
  await expect(box).toHaveValue('');

  await page.goto('/en/progress/');
  const tile = page.locator('[data-total=hardware]');
  await expect(tile).toContainText('14 of 15 goals are met');
  await expect(tile).toContainText('Goals to check by hand: 1.');
  await expect(page.locator('[data-total=labs]')).toHaveCount(0);
  const download = page.waitForEvent('download');
  await press(page, 'Export');
  const buffer = readFileSync(await (await download).path());
  const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
  expect(`${buffer}${stored}`).not.toMatch(/castor|pollux|vmdata|192\.0\.2/);
  await press(page, 'Delete all');
  await press(page, 'Delete permanently');
  await expect(tile).toHaveCount(0);
  const chooser = page.waitForEvent('filechooser');
  await press(page, 'Import');
  await (await chooser).setFiles({ name: 'progress.json', mimeType: 'application/json', buffer });
  await press(page, 'Merge with my progress');
  await expect(tile).toContainText('14 of 15 goals');
  expect(complaints).toEqual([]);
});
