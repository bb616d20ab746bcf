/** What explorables share with their page: printing, links, announcements and the way to other widgets. */
import { expect } from '@playwright/test';
import { recordAnnouncements } from '../support/announcements.ts';
import { pressQuickly } from '../support/clock.ts';
import { test } from '../support/test.ts';
import { openWidget, waitForWidget } from '../support/widgets.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

test('a lesson lets the reader guess and cause the damage; print, embed and link show the result', async ({
  page,
}) => {
  const [lesson, id, result] = [
    '/en/raid/silent-corruption/',
    'bit-flip-mirror',
    'returns 9000 without checking it',
  ];
  const widget = await openWidget(page, lesson, id);
  const height = async () => (await widget.boundingBox())?.height;
  await expect(widget).toContainText('Both disks store the balance');
  const opened = await height();

  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await expect(widget).toContainText('€9000');
  await expect(widget).toContainText(result);
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));

  for (const name of ['An error', 'Flip a bit on sda', 'Read the balance'])
    await widget.getByRole('button', { name }).first().press('Enter');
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

test('a result is announced once, after the input pauses', async ({ page }) => {
  const spoken = await recordAnnouncements(page);
  await page.clock.install();
  const widget = await openWidget(page, '/embed/nines-ruler/', 'nines-ruler');
  await widget.getByRole('slider').focus();
  await pressQuickly(page, Array(5).fill('ArrowLeft'));
  await expect.poll(() => spoken).toEqual([expect.stringMatching(/99,9888.%/)]);
});

test('the downtime of a failover goes into the calculator', async ({ page }) => {
  const widget = await openWidget(page, '/en/dual-node/fencing/#failover-mttr', 'failover-mttr');
  await widget.getByRole('checkbox', { name: 'PMX1 is the HA master' }).check();
  await widget.getByRole('link', { name: /Use 230\ss in the calculator/ }).click();
  const calculator = await waitForWidget(page, 'calculator');
  await expect(calculator.getByRole('textbox', { name: /MTTR/ })).toHaveValue(/^230/);
});

test('the capacity calculator opens a terminal with its disks and its pool', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  const widget = await openWidget(page, '/zfs-limits/usable-capacity/', 'vdev-builder');
  await widget.getByRole('link', { name: 'Im Terminal ausprobieren' }).press('Enter');
  const [log, field] = [page.locator('.term-log'), page.locator('.term-entry input')];
  await expect(log).toContainText('zpool create');
  await field.fill('zpool status; echo "disks: $(ls /dev/sd? | wc -l)."');
  await field.press('Enter');
  await expect(log).toContainText(/state: ONLINE.*raidz2-0.*sdf.*disks: 8\./s);
  await expect(page.locator('.scene-notice')).toBeEmpty();
});

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('an explorable shows its first result and a note', async ({ page }) => {
    await page.goto('/en/availability/formula/');
    for (const fold of await page.locator('details:not([open]):has(#calculator) > summary').all())
      await fold.click();
    await expect(page.locator('#calculator')).toContainText('99.9696', { useInnerText: true });
    await expect(page.locator('#calculator noscript p')).toBeVisible();
  });
});
