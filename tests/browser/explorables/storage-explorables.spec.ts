import { expect, type Locator, type Page } from '@playwright/test';
import { expectNoViolations } from '../support/accessibility.ts';
import { test } from '../support/test.ts';
import { expectStageFits, openWidget, waitForWidget } from '../support/widgets.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

const press = (widget: Locator, name: string | RegExp) =>
  widget.getByRole('button', { name }).first().press('Enter');

/** Checks that question and result fit one screen, and that a reload at phone size restores the result. */
async function expectResult(page: Page, id: string, sentence: string) {
  const widget = page.locator(`#${id}`);
  await expect(widget).toContainText(sentence);
  const [top, result] = [await widget.boundingBox(), await widget.locator('.widget-happened').boundingBox()];
  expect((result?.y ?? 0) + (result?.height ?? 0) - (top?.y ?? 0)).toBeLessThanOrEqual(700);
  await page.setViewportSize({ width: 320, height: 640 });
  await page.reload();
  await waitForWidget(page, id);
  await expect(widget).toContainText(sentence);
  await expectStageFits(widget);
  await expectNoViolations(page, { within: `#${id}` });
}

test('a lesson lets the reader guess and cause the damage; print, embed and link show the result', async ({
  page,
}) => {
  const [lesson, id, result] = ['/en/raid/silent-corruption/', 'bit-flip-mirror', 'returns 9000 unchecked'];
  const widget = await openWidget(page, lesson, id);
  const height = async () => (await widget.boundingBox())?.height;
  await expect(widget).toContainText('Both disks hold the same');
  const opened = await height();

  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await expect(widget).toContainText('€9000');
  await expect(widget).toContainText(result);
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));

  for (const name of ['An error', 'Flip a bit on sda', 'Read the balance']) await press(widget, name);
  await expect(widget).toContainText(result);
  expect(await height()).toBe(opened);
  await page.locator('.on-this-page a').last().press('Enter');
  await expect(widget).toContainText('Not quite. Answer: A wrong balance');
  await expect(page).toHaveURL(new RegExp(`#check-yourself\\?${id}=`));

  await page.reload();
  await expect(await waitForWidget(page, id)).toContainText(result);
  await expect(widget.getByRole('button', { name: 'Attempted repair' })).toBeVisible();
  await expect(await openWidget(page, `/en/embed/${id}/`, id)).toContainText(result);
});

test('a bit flipped by keyboard reaches the application on RAID-1', async ({ page }) => {
  const widget = await openWidget(page, '/en/raid/silent-corruption/', 'bit-flip-mirror');
  await widget.getByRole('toolbar', { name: 'Bits on sda' }).first().getByRole('button').first().focus();
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowLeft', 'Enter']) await page.keyboard.press(key);
  await press(widget, 'Read the balance');
  await expectResult(page, 'bit-flip-mirror', 'RAID-1 reads sda and returns 1100 unchecked. ZFS spots');
});

test('a block without redundancy gives EIO', async ({ page }) => {
  const widget = await openWidget(page, '/en/zfs/checksums/', 'bit-flip-tree');
  await widget.getByLabel('Pool').selectOption('single');
  await press(widget, /Damage block D/);
  await press(widget, 'Run scrub');
  await expectResult(page, 'bit-flip-tree', 'A block on the path to D has no valid copy.');
});

test('the write hole corrupts whichever unmodified block is rebuilt', async ({ page }) => {
  const widget = await openWidget(page, '/en/raid/write-hole/', 'power-cut-stripe');
  for (const name of ['Start the write', 'Pull the plug', /Fail disk: D₃/]) await press(widget, name);
  await expectResult(page, 'power-cut-stripe', 'RAID-5 computes 4 instead of 8');
});

test('a synchronous write survives a torn uberblock', async ({ page }) => {
  const widget = await openWidget(page, '/en/zfs/copy-on-write/', 'power-cut-txg');
  for (const name of [/Uberblock half written/, 'Pull the plug']) await press(widget, name);
  await widget.getByRole('radio', { name: 'asynchronously' }).press('ArrowRight');
  await expectResult(
    page,
    'power-cut-txg',
    'uses the previous one. After the restart, the ZIL restores the order.',
  );
});

test('better disks lower the risk of a rebuild', async ({ page }) => {
  const widget = await openWidget(page, '/en/raid/write-hole/', 'rebuild-risk');
  await press(widget, 'Fail a disk');
  await widget.getByRole('slider', { name: 'Read errors' }).press('ArrowRight');
  await expectResult(page, 'rebuild-risk', 'the risk of a read error at 17.5');
});

test('an incremental send carries only the overwritten block', async ({ page }) => {
  const widget = await openWidget(page, '/en/zfs/snapshots/', 'shared-blocks-snapshots');
  for (const name of [
    'Take snapshot',
    'Send to PMX2',
    'overwrite F1',
    'Take snapshot',
    'Clone',
    'Send to PMX2',
  ])
    await press(widget, new RegExp(`${name}$`));
  await expectResult(page, 'shared-blocks-snapshots', 'sends only the blocks written after TXG 1: F');
});

test('a runaway dataset starves the database', async ({ page }) => {
  const widget = await openWidget(page, '/en/zfs/pools/', 'shared-blocks-pool');
  await widget.getByRole('slider', { name: 'Data in /var' }).press('End');
  await expectResult(page, 'shared-blocks-pool', 'The pool leaves /var and /db short of space.');
});
