import { expect } from '@playwright/test';
import { encodeRun } from '#course/run/saved-run.ts';
import { DUAL_NODE } from '#course/start/presets.ts';
import type { Start } from '#course/start/start.ts';
import { SEVEN_NODES } from '../unit/course/start/custom-cluster.ts';
import { expectNoViolations } from './support/accessibility.ts';
import { press } from './support/buttons.ts';
import { test } from './support/test.ts';
import { chooseInMenu } from './support/workbench.ts';

const linkTo = (scenario: Start, endMs = 0) =>
  `/en/sandbox/#sandbox?sandbox=run:${encodeRun({ scenario, seed: 1, startMs: 0, entries: [], endMs })}`;

test.use({ viewport: { width: 1366, height: 768 }, permissions: ['clipboard-read', 'clipboard-write'] });

test('seven nodes with their own names survive a failed download, a reload and a link', async ({
  page,
  context,
  network,
}) => {
  await context.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  const restore = await network.fail('**/shell.*.js');
  await page.goto(linkTo(SEVEN_NODES));
  const retry = page.locator('.download-notice').getByRole('button').first();
  await expect(retry).toBeVisible();
  restore();
  await retry.click();

  await page.getByRole('button', { name: 'Cut power: hv-muc-g' }).click();
  const terminal = page.locator('[data-pane="terminal"]');
  await terminal.getByRole('textbox').fill('history');
  await page.keyboard.press('Enter');
  await expect(terminal).toContainText('1  history');
  await chooseInMenu(page, 'Copy link');
  await expect(page.getByText('Link copied.')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());

  await page.reload();
  const shared = await context.newPage();
  await shared.goto(`${link}).`);
  for (const each of [page, shared]) {
    await expect(each.getByRole('button', { name: 'Turn on: hv-muc-g' })).toBeVisible();
    await expect(each.locator('[data-part="guest hv-muc-c 4711"]')).toBeVisible();
    await expect(each.locator('.term-tabs').getByRole('tab')).toHaveCount(7);
    await expect(each.locator('[data-pane="terminal"]')).toContainText('root@hv-muc-a:~# history');
    await expect(each.locator('.scene-notice')).toBeEmpty();
  }
});

test('a run of ten days shows its progress and can be cancelled by keyboard', async ({ page }) => {
  await page.goto(linkTo(DUAL_NODE, 10 * 86_400_000));
  const notice = page.locator('.scene-notice');
  await expect(notice.getByRole('progressbar', { name: 'Restoring the saved run' })).toBeVisible();
  await press(notice, 'Cancel');
  await expect(notice).toContainText('You stopped loading the run at');
  await expect(notice.getByRole('button', { name: 'Load again' })).toBeFocused();
  await expectNoViolations(page, { within: '.scene-notice' });
  await page.getByRole('button', { name: 'Cut power: PMX1' }).click();
  await expect(page.getByRole('button', { name: 'Turn on: PMX1' })).toBeVisible();
});
