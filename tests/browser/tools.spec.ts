import { expect, test } from '@playwright/test';
import { awakeWidget, openWidget, tabTo } from './support/widgets.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('each tool is linked from the sidebar or a tab and fits one screen', async ({ page }) => {
  await page.goto('/tools/');
  for (const [name, id] of [
    ['Verfügbarkeitsrechner', 'calculator'],
    ['ZFS-Pools', 'expansion-game'],
    ['Kapazität berechnen', 'vdev-builder'],
  ] as const) {
    await page.getByRole('navigation').getByRole('link', { name }).click();
    await expect(page.locator(`#${id}`)).toBeInViewport({ ratio: 1 });
  }
});

test('the widgets of the lessons fit one screen', async ({ page }) => {
  for (const [slug, id] of [
    ['availability/formula', 'timeline-scale'],
    ['availability/table', 'nines-ruler'],
    ['availability/series-parallel', 'block-builder'],
    ['zfs-limits/utilisation', 'fill-level'],
    ['zfs-limits/growing', 'from-a-to-b'],
    ['zfs-limits/shrinking', 'remove-check'],
  ] as const) {
    const widget = await openWidget(page, `/${slug}/`, id);
    await widget.evaluate((element) => element.scrollIntoView({ block: 'end' }));
    await expect.poll(async () => (await widget.boundingBox())?.height, id).toBeLessThanOrEqual(700);
  }
});

test('on a phone, the capacity stays in view while the block size changes', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const builder = await openWidget(page, '/en/tools/vdev-builder/', 'vdev-builder');
  const headline = builder.locator('.widget-headline');
  await expect(headline).toContainText('14.41');
  const blockSize = builder.getByLabel('Block size');
  await blockSize.evaluate((field) => field.scrollIntoView());
  await blockSize.selectOption('8192');
  await expect(headline).toContainText(/7\.21\d.TiB/);
  await expect(headline).toBeInViewport({ ratio: 1 });
  await expect(builder).toContainText('zfs list shows 14.41');
});

test('expansion game: force a mistake, undo it, solve the level and compare versions @main', async ({
  page,
}) => {
  const game = await openWidget(page, '/en/tools/vdev-expansion/', 'expansion-game');
  const button = (name: string) => game.getByRole('button', { name });
  const feedback = game.locator('.game-feedback');
  await game.getByLabel('Level').selectOption('widen');
  await button('sdd').click();
  await button('Run').click();
  await expect(game).toContainText('pool uses raidz and new vdev is disk');
  await game.getByLabel('Force (-f)').check();
  await button('Run').click();
  await expect(feedback).toContainText('sdd fails: the whole pool is lost');
  await expect(button('sdd')).toContainText('failed');
  await expect(feedback).toContainText('out of reach');
  await button('Undo move').click();

  await tabTo(page, game.getByRole('radio', { name: 'add' }), 'Shift+Tab');
  await page.keyboard.press('ArrowRight');
  for (const name of ['raidz1-0', 'sdd', 'Run']) await button(name).press('Enter');
  await expect(feedback).toContainText('Solved in the fewest moves');
  await expect(button('Run')).toBeFocused();

  await game.getByRole('radio', { name: '2.1' }).check();
  await expect(page).toHaveURL(/zfs:2\.1/);
  await page.reload();
  await awakeWidget(page, 'expansion-game');
  await expect(game).toContainText('can only attach to mirrors and top-level disks');
  await game.getByRole('radio', { name: '2.4' }).check();
  for (const name of ['Next level', 'Hint', 'Show move', 'Run']) await button(name).click();
  await expect(game.locator('.draw-output')).toHaveText('# zpool remove tank sdc');
});
