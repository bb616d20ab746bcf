import { expect } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { test } from './support/test.ts';

test('a pasted error message leads to its guide, and markup stays text', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto('/en/clustering/quorum/');
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog');
  await page.keyboard.type('<b>TASK ERROR: VM is locked (backup)</b>');
  await expect(dialog.getByRole('status')).toContainText('<b>TASK ERROR', { timeout: 15_000 });
  await expect(dialog.getByRole('listitem').first()).toContainText('Unlock a guest How-to guide');
  await expect(dialog.getByRole('listitem').first()).toContainText('left its lock behind');
  await expectNoViolations(page);
  await expectNoSidewaysScroll(page);
  await dialog.getByRole('link').first().click();
  await expect(page).toHaveURL(/\/en\/how-to\/unlock-guest\/$/);
});

test('a message that no guide cures leads to its entry, and an unknown one to upstream', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto('/');
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('searchbox').fill('mount error(13): Permission denied');
  await expect(dialog.getByRole('status')).toContainText('keinen Eintrag dazu', { timeout: 15_000 });
  await expect(dialog.getByRole('link', { name: /„Proxmox VE Storage“/ })).toBeInViewport();
  const forum = dialog.getByRole('link', { name: /sendet „mount error 13 Permission denied“/ });
  await expect(forum).toHaveAttribute('href', /^https:\/\/forum\.proxmox\.com\/.*keywords=mount/);
  await expect(forum).toBeInViewport();
  await expect(dialog.getByRole('listitem').first()).toContainText('passt nur teilweise');
  await expect(dialog.getByRole('link').last()).toHaveAttribute('href', /\/how-to\/error-messages\/$/);
  await expectNoViolations(page);
  await dialog.getByRole('searchbox').fill("zfs error: cannot open 'ssd': pool I/O is currently suspended");
  const link = dialog.getByRole('link').first();
  await expect(link).toHaveText('Fehlermeldungen › pool I/O is currently suspended', { timeout: 15_000 });
  await link.click();
  await expect(page.locator('#pool-suspended:target')).toBeInViewport();
  await expectNoViolations(page);
  await expectNoSidewaysScroll(page);
});
