import { expect, type Locator, type Page } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { test } from './support/test.ts';

const sectionsOf = (page: Page): Locator => page.getByRole('banner').getByRole('navigation');
const sidebarOf = (page: Page): Locator => page.locator('.section-pages');

test('each of the five sections is marked and has its own sidebar', async ({ page }) => {
  await page.goto('/en/');
  for (const [name, entries] of Object.entries({
    Course: [
      'The tour',
      'The short course',
      'Recap and quiz',
      'Build a cluster',
      'drills',
      'exam',
      'demo',
      'Placement test',
    ],
    Practice: ['Daily practice', 'Labs', 'Incident drills', 'Sandbox', 'Final exam'],
    Guides: ['All how-to guides', 'Cheat sheet', 'Glossary', 'VMware', 'own hardware', 'Simulator accuracy'],
    Tools: ['Overview', 'Plan a cluster', 'Availability calculator', 'capacity', 'Expand', 'My cluster'],
    'Webinar & teaching': [
      'Overview',
      'Webinar',
      'Deck builder',
      'workshop',
      'exercise',
      'assignment',
      'Results',
    ],
  })) {
    await sectionsOf(page).getByRole('link', { name }).press('Enter');
    await expect(sectionsOf(page).locator('[aria-current]')).toHaveText(name);
    await expect(sidebarOf(page).getByRole('link')).toContainText(entries);
    await expect(sidebarOf(page).getByRole('link')).toHaveCount(entries.length);
    await expect(sidebarOf(page).locator('[aria-current]')).toHaveCount(1);
  }
  await page.goto('/en/sandbox/');
  await page.getByRole('link', { name: 'First commands' }).click();
  await expect(page).toHaveURL('/en/terminal/');
  await expect(sectionsOf(page).locator('[aria-current]')).toHaveText('Practice');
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
  await sectionsOf(page).getByRole('button').press('Enter');
  await expectNoViolations(page, { within: 'header.header' });
});

test.describe('at 320 px without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 320, height: 640 } });

  test('the keyboard reaches the content and the sections, with or without a sidebar', async ({ page }) => {
    for (const slug of ['', 'about/']) {
      await page.goto(`/en/${slug}`);
      await page.keyboard.press('Tab');
      const skip = page.getByRole('link', { name: 'Skip to content' });
      await expect(skip).toBeFocused();
      await expect(skip).toBeInViewport({ ratio: 1 });
      await expect(skip).not.toHaveCSS(
        'color',
        await skip.evaluate((link) => getComputedStyle(link).backgroundColor),
      );
      await sectionsOf(page).getByRole('button').press('Enter');
      for (const name of ['node down', 'Course', 'Practice', 'Guides', 'Tools', 'Webinar', 'Progress']) {
        await page.keyboard.press('Tab');
        await expect(sectionsOf(page).getByRole('link', { name })).toBeFocused();
      }
    }
    await sectionsOf(page).getByRole('link', { name: 'Tools' }).click();
    await expect(sectionsOf(page).getByRole('button')).toHaveText('Sections: Tools');
    await page.getByRole('button', { name: 'Menu' }).click();
    await expect(sidebarOf(page).getByRole('link', { name: 'Expand a ZFS pool' })).toBeVisible();
  });
});
