import { expect } from '@playwright/test';
import { button } from '../support/buttons.ts';
import { test } from '../support/test.ts';
import { openWidget, waitForWidget } from '../support/widgets.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('each tool is linked from the tools’ page and opens with its result in view', async ({ page }) => {
  for (const [name, id] of [
    ['Verfügbarkeitsrechner', 'calculator'],
    ['ZFS-Pool erweitern', 'expansion-game'],
    ['ZFS-Kapazitätsrechner', 'vdev-builder'],
  ] as const) {
    // From another pool tool, a tool would open with that tool's pool instead of its own example.
    await page.goto('/tools/');
    await page.getByRole('main').getByRole('link', { name }).click();
    await expect(page.locator(`#${id} .widget-headline`)).toBeInViewport({ ratio: 1 });
  }
});

test('the pool tools pass the pool on in both directions', async ({ page }) => {
  const openTool = async (name: string, id: string): Promise<void> => {
    const menu = button(page, 'Menu');
    if (await menu.isVisible()) await menu.click();
    await page.getByRole('navigation').getByRole('link', { name }).click();
    await waitForWidget(page, id);
  };
  const tool = await openWidget(page, '/en/tools/vdev-expansion/', 'expansion-game');
  for (const name of ['Add one disk', 'Continue with this pool'])
    await tool.getByRole('button', { name }).click();
  await openTool('ZFS capacity calculator', 'vdev-builder');
  await expect(page.getByText('expanded RAIDZ as newly created')).toBeVisible();
  await openTool('Expand a ZFS pool', 'expansion-game');
  await expect(tool.getByRole('button', { name: 'Undo' })).toBeEnabled();

  // On a phone, the sidebar is the menu.
  await page.setViewportSize({ width: 320, height: 640 });
  await openTool('ZFS capacity calculator', 'vdev-builder');
  await page.getByRole('group', { name: 'Disks and data' }).getByRole('textbox').fill('24 x 8');
  await page.getByRole('radio', { name: 'dRAID2' }).check();
  await openTool('Expand a ZFS pool', 'expansion-game');
  await expect(tool.locator('.pool-sentence')).toContainText(/dRAID2.*24/);
  await expect(tool.getByRole('button', { name: /^Add a second dRAID2.*Buy 24 × 8.TB/ })).toBeVisible();
  await openTool('ZFS capacity calculator', 'vdev-builder');
  await expect(page.getByRole('button', { name: /^draid2:8d:24c:1s/ })).toBeVisible();
});

test('the earlier routes open the pool tool at a plan and at a removal', async ({ page }) => {
  const commands = page.locator('.pool-commands code');
  await openWidget(page, '/en/tools/pool-planner/', 'from-a-to-b');
  await expect(commands).toContainText('zpool add tank mirror sdc sdd mirror sde sdf');
  await openWidget(page, '/en/tools/vdev-removal/', 'remove-check');
  await expect(commands).toHaveText('zpool remove -w tank mirror-1');
});

test('the capacity tool and the planner do not load the simulator or the shell', async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await openWidget(page, '/tools/vdev-builder/', 'vdev-builder');
  await openWidget(page, '/tools/pool-planner/', 'from-a-to-b');
  expect(requested.filter((url) => /\/(simulator|shell)\.|\/worker-/.test(url))).toEqual([]);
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

test('two entries compare the layouts of eight disks, and a click or key selects one', async ({ page }) => {
  const builder = await openWidget(page, '/en/tools/vdev-builder/', 'vdev-builder');
  const disks = builder.getByRole('group', { name: 'Disks and data' });
  const headline = builder.locator('.widget-headline');
  const mirrors = builder.getByRole('row', { name: '4 × mirror' });
  const raidz2 = builder.getByRole('row', { name: 'RAIDZ2 of 8 disks' });
  // Typing 18 or 12 passes through a single disk, which must not lose the layout.
  for (const count of ['1', '8']) await disks.getByLabel('Disks', { exact: true }).selectOption(count);
  await disks.getByRole('textbox').fill('4');
  await expect(mirrors).toContainText(/15\.8.TB.*Any one disk.*8×.\/ 4×/);
  await expect(raidz2).toContainText(/22\.6.TB.*Any 2 disks.*1×.\/ 1×/);
  for (const viewport of [
    { width: 1366, height: 768 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(viewport);
    await expect(raidz2.getByRole('radio')).toBeChecked();
    await expect(raidz2).toBeInViewport({ ratio: 1 });
    const place = await raidz2.boundingBox();
    await mirrors.getByRole('cell').last().click();
    await expect(headline).toContainText(/15\.8.TB/);
    await mirrors.getByRole('radio').press('ArrowDown');
    await expect(headline).toContainText(/7\.83.TB/);
    expect(await raidz2.boundingBox()).toEqual(place);
    await raidz2.click();
  }
});
