import { expect, type Locator, type Page } from '@playwright/test';
import { SECTIONS } from '#site/navigation/sections.ts';
import { expectNoViolations } from './support/accessibility.ts';
import { press } from './support/buttons.ts';
import { test } from './support/test.ts';

const sectionsOf = (page: Page): Locator => page.getByRole('banner').getByRole('navigation');
const sidebarOf = (page: Page): Locator => page.locator('.section-pages');

test('each section opens a page of its name, and lists its pages there or in the sidebar', async ({
  page,
}) => {
  await page.goto('/en/');
  for (const [name, entries] of Object.entries({
    Course: [],
    Practice: ['Labs', 'Incident drills', 'Sandbox', 'first commands', 'Final exam'],
    'How-to guides': ['Cheat sheet', 'Glossary', 'VMware', 'own hardware', 'Simulator accuracy'],
    Tools: [],
    'Webinar & teaching': [],
  })) {
    await sectionsOf(page).getByRole('link', { name }).press('Enter');
    await expect(sectionsOf(page).locator('[aria-current]')).toHaveText(name);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(name);
    await expect(sidebarOf(page).getByRole('link')).toHaveText(entries.map((entry) => new RegExp(entry)));
  }
  for (const { id, home, entries } of SECTIONS.filter(({ isIndex }) => isIndex)) {
    await page.goto(`/${home}/`);
    for (const { slug } of entries)
      await expect(page.locator(`main a[href="/${slug}/"]`).first(), id).toBeVisible();
  }
});

test('the sidebar scrolls to a late lesson', async ({ page }) => {
  await page.goto('/ceph/zfs-or-ceph/');
  await expect(sidebarOf(page).locator('[aria-current]')).toBeInViewport({ ratio: 1 });
});

test('the header fits every width in both languages', async ({ page }) => {
  for (const address of ['/', '/trainer/results/', '/en/trainer/results/']) {
    await page.goto(address);
    for (const width of [1152, 896, 800, 544, 320]) {
      await page.setViewportSize({ width, height: 640 });
      const overflow = await page
        .locator('.site-header')
        .evaluate((row) => row.scrollWidth - row.clientWidth);
      expect(overflow, `${address} at ${width} px`).toBe(0);
    }
  }
  await press(page, 'Menu');
  await expectNoViolations(page, { within: 'header.header, .sidebar' });
});

test.describe('at 320 px without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 320, height: 640 } });

  test('the keyboard reaches the content and the one menu, with or without a sidebar', async ({ page }) => {
    for (const slug of ['', 'tools/plan-a-cluster/']) {
      await page.goto(`/en/${slug}`);
      await page.keyboard.press('Tab');
      const skip = page.getByRole('link', { name: 'Skip to content' });
      await expect(skip).toBeFocused();
      await expect(skip).toBeInViewport({ ratio: 1 });
      await expect(skip).not.toHaveCSS(
        'color',
        await skip.evaluate((link) => getComputedStyle(link).backgroundColor),
      );
      await press(page, 'Menu');
      for (const name of ['Course', 'Practice', 'guides', 'Tools', 'Webinar', 'Progress', 'node down']) {
        await page.keyboard.press('Tab');
        await expect(page.locator(':popover-open').getByRole('link', { name })).toBeFocused();
      }
    }
    await expect(sidebarOf(page).getByRole('link', { name: 'Expand a ZFS pool' })).toBeVisible();
  });
});
