import { expect, test } from '@playwright/test';
import { openWidget, waitForWidget } from '../support/widgets.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('each tool is linked from the sidebar or a tab and fits one screen', async ({ page }) => {
  await page.goto('/tools/');
  for (const [name, id] of [
    ['Verfügbarkeitsrechner', 'calculator'],
    ['ZFS-Pools', 'expansion-game'],
    ['Kapazität berechnen', 'vdev-builder'],
    ['Umbau planen', 'from-a-to-b'],
    ['vdev entfernen', 'remove-check'],
  ] as const) {
    await page.getByRole('navigation').getByRole('link', { name }).click();
    await expect(page.locator(`#${id}`)).toBeInViewport({ ratio: 1 });
  }
});

test('the pool tools pass the pool on, or say why they cannot', async ({ page }) => {
  const openTab = async (name: string, id: string): Promise<void> => {
    await page.getByRole('navigation').getByRole('link', { name }).click();
    await waitForWidget(page, id);
  };
  const game = await openWidget(page, '/en/tools/vdev-expansion/', 'expansion-game');
  await game.getByRole('button', { name: 'Run' }).click();
  await openTab('Calculate capacity', 'vdev-builder');
  await expect(page.getByText('widened RAIDZ counts as newly created')).toBeVisible();
  await openTab('Expand a pool', 'expansion-game');
  await expect(game.getByRole('button', { name: 'Undo' })).toBeEnabled();

  const planner = await openWidget(page, '/en/tools/pool-planner/', 'from-a-to-b');
  await planner.getByLabel('Size').first().fill('2 x 6 TB + 10 TB');
  await openTab('Remove a vdev', 'remove-check');
  await page.getByRole('slider', { name: 'Usage' }).press('End');
  await page.reload();
  await waitForWidget(page, 'remove-check');
  await openTab('Expand a pool', 'expansion-game');
  await expect(page.getByRole('button', { name: /^sdc 10.TB/ })).toBeVisible();
  await openTab('Calculate capacity', 'vdev-builder');
  await openTab('Plan a change', 'from-a-to-b');
  await expect(planner.getByLabel('Usage in %')).toHaveValue('95');
  await expect(planner).toContainText('zpool add tank mirror sdd sde sdf');

  await openTab('Calculate capacity', 'vdev-builder');
  await page.getByRole('button', { name: 'dRAID2' }).click();
  await openTab('Remove a vdev', 'remove-check');
  await expect(page.getByText('does not support your dRAID layout')).toBeVisible();
  await openTab('Calculate capacity', 'vdev-builder');
  await expect(page.getByRole('button', { name: /^draid2:8d:24c:2s/ })).toBeVisible();
});

test('the capacity tool and the planner do not load the simulator or the shell', async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await openWidget(page, '/tools/vdev-builder/', 'vdev-builder');
  await openWidget(page, '/tools/pool-planner/', 'from-a-to-b');
  expect(requested.filter((url) => /\/(simulator|shell)\.|\/worker-/.test(url))).toEqual([]);
});

test('the widgets of the lessons fit one screen', async ({ page }) => {
  for (const [slug, id] of [
    ['availability/formula', 'calculator'],
    ['availability/formula', 'timeline-scale'],
    ['availability/table', 'nines-ruler'],
    ['availability/series-parallel', 'block-builder'],
    ['zfs-limits/utilisation', 'fill-level'],
    ['zfs-limits/growing', 'from-a-to-b'],
    ['zfs-limits/shrinking', 'remove-check'],
  ] as const) {
    const widget = await openWidget(page, `/${slug}/`, id);
    await widget.evaluate((element) => element.scrollIntoView({ block: 'end' }));
    // Below a figure, a widget opens with its further controls, which need not fit.
    const height = () =>
      widget.evaluate(
        (frame) => frame.clientHeight - (frame.querySelector('.widget-more-body')?.clientHeight ?? 0),
      );
    await expect.poll(height, id).toBeLessThanOrEqual(700);
  }
});

test('on a phone, the capacity stays in view while the block size changes', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const builder = await openWidget(page, '/en/tools/vdev-builder/', 'vdev-builder');
  const headline = builder.locator('.widget-headline');
  await expect(headline).toContainText(/14\.4.TiB/);
  const blockSize = builder.getByLabel('Block size');
  await blockSize.evaluate((field) => field.scrollIntoView());
  await blockSize.selectOption('8192');
  await expect(headline).toContainText(/7\.21.TiB/);
  await expect(headline).toBeInViewport({ ratio: 1 });
  await expect(builder).toContainText('zfs list shows 14.4T');
});

test('on a phone, two 7-wide RAIDZ2 of 18 TB disks take four entries on the first screen', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const builder = await openWidget(page, '/en/tools/vdev-builder/', 'vdev-builder');
  const row = builder.getByRole('group', { name: 'Data vdev 1' });
  await expect(row).toBeInViewport({ ratio: 1 });
  await row.getByLabel('Type').selectOption('RAIDZ2');
  await row.getByLabel('Disks per vdev').selectOption('7');
  await row.getByLabel('Disk size').fill('18');
  await row.getByLabel('vdevs', { exact: true }).selectOption('2');
  await expect(builder.locator('.widget-headline')).toContainText(/168.TB \(153.TiB\)/);
  await expect(builder.locator('.widget-headline')).toBeInViewport({ ratio: 1 });
  await builder.getByRole('button', { name: 'Three mirrors' }).click();
  await expect(builder.getByLabel('Data', { exact: true })).toHaveValue('file');
});
