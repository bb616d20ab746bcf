import { expect, type Locator } from '@playwright/test';
import { test } from '../support/test.ts';
import { openWidget } from '../support/widgets.ts';

test.use({ viewport: { width: 1366, height: 768 } });

async function enterRaidz2(pool: Locator, disks: number): Promise<void> {
  await pool.getByLabel('vdevs', { exact: true }).selectOption('1');
  await pool.getByLabel('Type').selectOption('raidz2');
  await pool.getByLabel('Disks per vdev').selectOption(String(disks));
  await pool.getByLabel('Disk size').fill('20 TB');
}

test('a RAIDZ2 is widened with larger disks, and gets a special vdev', async ({ page }) => {
  const planner = await openWidget(page, '/en/tools/pool-planner/', 'from-a-to-b');
  const list = (name: string): Locator => planner.getByRole('group', { name, exact: true });
  await enterRaidz2(list('Current pool'), 4);
  await enterRaidz2(list('Target'), 8);
  await list('Free disks').getByLabel('Disk size').fill('2 x 20 TB + 2 x 22 TB');

  const headline = planner.locator('.widget-headline');
  await expect(headline).toContainText(/38\.6.TB.*103.TB.*35\.1T → 70\.4T.*5 commands/);
  await expect(headline).toContainText(/Budget with 103.TB: zfs list shows less/);
  await expect(planner.getByText('zpool attach -w tank raidz2-0 sdh')).toBeInViewport({ ratio: 1 });
  await expect(planner.getByText(/a total of 4.TB unused on sdg and sdh/)).toBeInViewport({ ratio: 1 });
  await expect(list('Free disks')).toBeInViewport({ ratio: 1 });

  await list('Target').getByRole('button', { name: 'Add: Special' }).click();
  await expect(list('Target')).toContainText('In a pool with RAIDZ, it can never be removed.');
  await expect(headline).toContainText('You need more disks');
  await planner.getByRole('button', { name: 'Add them to the free disks' }).press('Enter');
  await expect(list('Free disks 2').getByLabel('Disks', { exact: true })).toBeFocused();
  await page.reload();
  await expect(planner).toContainText('zpool add tank special mirror sdi sdj sdk cannot be undone');
});

test('a disk beside a RAIDZ gets a stopgap, and the command for a new pool is copied', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const planner = await openWidget(page, '/en/tools/pool-planner/', 'from-a-to-b');
  await planner.getByRole('button', { name: 'Disk next to RAIDZ1' }).click();
  await expect(planner.getByText('zpool attach tank sdd MIRROR-FOR-sdd')).toBeInViewport();
  await planner.getByText('Move to a new pool instead').click();
  await planner.getByRole('button', { name: 'Copy the commands' }).click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toBe('zpool create -o ashift=12 tank2 raidz1 DISK1 DISK2 DISK3');
});

test('at 320 px, the capacity stays in view while the target changes', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 700 });
  const planner = await openWidget(page, '/tools/pool-planner/', 'from-a-to-b');
  const count = planner
    .getByRole('group', { name: 'Ziel', exact: true })
    .getByLabel('vdevs', { exact: true });
  await count.evaluate((field) => field.scrollIntoView());
  await count.selectOption('2');
  await expect(planner.locator('.widget-headline')).toContainText(/7,8\d.TB/);
  await expect(planner.locator('.widget-headline')).toBeInViewport({ ratio: 1 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
});
