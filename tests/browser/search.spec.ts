/** The search dialog. `search-index.spec.ts` checks which pages a query finds. */
import { expect } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { openFully } from './support/quiet-network.ts';
import { test } from './support/test.ts';

const DIALOG = { within: 'dialog[open]' };

test.use({ viewport: { width: 320, height: 640 } });

test('the search loads on demand, says how well its hits fit, and works by keyboard', async ({ page }) => {
  const complaints = collectPageErrors(page);
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  await openFully(page, '/en/about/');
  expect(fetched.filter((url) => /search(-results|\.json)/.test(url))).toEqual([]);
  const dialog = page.getByRole('dialog');
  const [field, status, hits] = (['searchbox', 'status', 'listitem'] as const).map((role) =>
    dialog.getByRole(role),
  );
  await page.getByRole('button', { name: 'Search' }).click();
  await field.fill('kubernetes');
  await expect(status).toContainText('Nothing found for “kubernetes”');
  await expect(hits).toHaveCount(0);
  await field.fill('Kubernetes snapshots');
  await expect(status).toContainText('No good match');
  await expect(hits.first()).toContainText('partial match');
  await expect(hits.filter({ hasNotText: 'partial match' })).toHaveCount(0);
  await field.fill('schedule-now');
  await expect(status).toContainText(/\d+ pages/);
  await expect(hits.filter({ hasText: 'Cheat sheet' })).toContainText(
    'pvesr schedule-now {JOB} Replicate now',
  );
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(dialog).toBeHidden();

  await page.keyboard.press('Control+k');
  await expect(field).toBeFocused();
  await field.fill('<b>TASK ERROR: VM is locked (backup)</b>');
  await expect(status).toContainText('<b>TASK ERROR');
  await expect(hits.first()).toContainText(/Unlock a guest How-to guide.*left its lock behind/);
  await expectNoViolations(page, DIALOG);
  await expectNoSidewaysScroll(page);
  const links = hits.getByRole('link');
  for (const [key, focused] of [
    ['ArrowDown', links.first()],
    ['ArrowDown', links.nth(1)],
    ['ArrowUp', links.first()],
    ['ArrowUp', field],
    ['ArrowDown', links.first()],
    ['Backspace', field],
    ['ArrowDown', links.first()],
  ] as const) {
    await page.keyboard.press(key);
    await expect(focused).toBeFocused();
  }
  await expect(field).toHaveValue(/<\/b$/);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\/en\/how-to\/unlock-guest\/$/);
  expect(complaints).toEqual([]);
});

test('Enter opens the first hit, even before the search has loaded', async ({ page }) => {
  const entered = Promise.withResolvers<void>();
  await page.route(/search-results/, (route) => entered.promise.then(() => route.continue()));
  await page.goto('/about/');
  await page.keyboard.press('Control+k');
  await page.keyboard.insertText('Replikation funktioniert nicht');
  await page.keyboard.press('Enter');
  entered.resolve();
  await expect(page).toHaveURL(/\/how-to\/repair-replication\/$/);
});

test('a message that no guide cures leads to its entry, and an unknown one to upstream', async ({ page }) => {
  await page.goto('/about/');
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('searchbox').fill('mount error(13): Permission denied');
  await expect(dialog.getByRole('status')).toContainText('keinen Eintrag dazu');
  await expect(dialog.getByRole('link', { name: /„Proxmox VE Storage“/ })).toBeInViewport();
  const forum = dialog.getByRole('link', { name: /sendet „mount error 13 Permission denied“/ });
  await expect(forum).toHaveAttribute('href', /^https:\/\/forum\.proxmox\.com\/.*keywords=mount/);
  await expect(forum).toBeInViewport();
  await expect(dialog.getByRole('listitem').first()).toContainText('passt nur teilweise');
  await expect(dialog.getByRole('link').last()).toHaveAttribute('href', /\/how-to\/error-messages\/$/);
  await expectNoViolations(page, DIALOG);
  await dialog.getByRole('searchbox').fill("zfs error: cannot open 'ssd': pool I/O is currently suspended");
  const link = dialog.getByRole('link').first();
  await expect(link).toHaveText('Fehlermeldungen › pool I/O is currently suspended');
  await link.click();
  await expect(page.locator('#pool-suspended:target')).toBeInViewport();
  await expectNoViolations(page, { within: '#pool-suspended' });
});
