import { expect } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { recordAnnouncements } from './support/announcements.ts';
import { press } from './support/buttons.ts';
import { openFully } from './support/quiet-network.ts';
import { test } from './support/test.ts';

test('one click on the landing page shows a failover', async ({ page }) => {
  const downloads: string[] = [];
  page.on('request', (request) => {
    if (/\/simulator\.[^/]*\.js$/.test(request.url())) downloads.push(request.url());
  });
  const spoken = await recordAnnouncements(page);
  await page.setViewportSize({ width: 1366, height: 768 });
  await openFully(page, '/en/');
  const cluster = page.getByRole('region', { name: 'Simulated cluster' });
  await expect(cluster).toBeInViewport({ ratio: 1 });
  expect(downloads).toEqual([]);

  await cluster.getByRole('button', { name: 'Pull the plug on PMX1' }).click();
  await expect(cluster.getByRole('button', { name: 'PMX2, VM 100: running' })).toBeVisible();
  expect(downloads).toHaveLength(1);
  await expect(cluster.locator('[data-counter=lost]')).toHaveText('VM 100 data lost 2:00 min');
  await expect.poll(() => spoken.join()).toMatch(/running on PMX2.* downtime: \d min.* data lost: 120 s\./);
  await expect(cluster.getByRole('link', { name: 'Why does a failover take' })).toHaveAttribute(
    'href',
    '/en/tour/',
  );
  await expectNoViolations(page, { within: '.failover' });

  await cluster.getByRole('button', { name: 'Turn PMX1 back on' }).click();
  await expect(cluster.locator('[data-node=PMX1]')).toHaveAttribute('data-power', 'on');
  await cluster.getByRole('button', { name: 'Reset' }).click();
  await expect(cluster.getByRole('button', { name: 'PMX1, VM 100: running' })).toBeVisible();
});

test('the picture works by keyboard at 320 px, and its menu leaves the drawing visible', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await openFully(page, '/');
  await expect(page.locator('.failover-run')).toBeInViewport({ ratio: 1 });
  const cable = page.getByRole('button', { name: 'PMX1, Kabel Corosync 1' });
  await cable.press('Enter');
  await expect(page.getByRole('menuitem', { name: 'Kabel ziehen' })).toBeFocused();
  const menu = await page.getByRole('menu').boundingBox();
  const drawing = await page.locator('.pic-diagram').boundingBox();
  expect(menu && drawing && (menu.y >= drawing.y + drawing.height || menu.y + menu.height <= drawing.y)).toBe(
    true,
  );
  await expectNoViolations(page, { within: '.pic' });
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(cable).toBeFocused();
  await expect(cable).toHaveAttribute('data-tone', 'degraded');

  await press(page, 'Strom trennen: PMX2');
  await expect(page.getByRole('button', { name: 'Einschalten: PMX2' })).toBeFocused();
  await expectNoSidewaysScroll(page);
});

test('new and returning learners get one primary button and at most 45 links', async ({ page }) => {
  const primary = page.locator('.button-primary:visible');
  const progress = page.locator('.path [data-core]');
  const practice = page.locator('a[data-practice]');
  const expectShortPage = async (): Promise<void> => {
    await page.goto('/en/');
    await expect(primary).toHaveCount(1);
    await expect(primary).toBeInViewport();
    // The failover adds a link to the tour.
    expect((await page.locator('a[href]').count()) + 1).toBeLessThanOrEqual(45);
  };
  await expectShortPage();
  await expect(primary).toHaveAttribute('href', '/en/tour/');
  await expect(progress).toHaveText(/^18 lessons/);
  await expect(practice).toBeHidden();
  await page.locator('.cards li', { hasText: 'wrong price' }).click();
  await expect(page.locator('#part-3')).toBeInViewport();

  await primary.click();
  await page.waitForURL('**/en/tour/');
  await page.locator('a[data-next-step]').click();
  await page.waitForURL(/what-a-cluster-is/);
  await expect(page.locator('[data-mark-read]')).toBeVisible();
  await page.locator('a[data-next-step]').click();
  await page.waitForURL(/live-migration/);
  await expectShortPage();
  await expect(primary).toHaveAttribute('href', '/en/clustering/live-migration/');
  await expect(progress).toHaveText(/^1 of 18/);
  await expect(page.locator('.path li:has(.read-mark:visible)')).toHaveAttribute('data-stop', 'tour');
  await expect(page.locator('.path [aria-current]')).toHaveAttribute('data-stop', 'core');
  await expect(page.locator('.recap')).toContainText(/You last read “.*”: .{20}/);
  await expect(page.locator('.tour-note')).toBeHidden();
  await page.setViewportSize({ width: 390, height: 664 });
  await page.evaluate(() => scrollTo(0, 0));
  await expect(page.getByRole('button', { name: 'Pull the plug on PMX1' })).toBeInViewport({ ratio: 1 });
  await practice.click();
  await expect(page.locator('.picture-question')).toBeVisible();
});
