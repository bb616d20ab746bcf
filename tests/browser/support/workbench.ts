import { expect, type Locator, type Page } from '@playwright/test';
import { button } from './buttons.ts';

export const control = (page: Page, name: string): Locator => page.locator(`[data-control="${name}"]`);

export async function openMenu(within: Page | Locator): Promise<void> {
  const toggle = within.locator('.wb-menu > button');
  if ((await toggle.getAttribute('aria-expanded')) !== 'true') await toggle.click();
}

export async function chooseInMenu(within: Page | Locator, name: string | RegExp): Promise<void> {
  await openMenu(within);
  await within.locator('.wb-menu .menu-items').getByRole('button', { name }).click();
}

/** Agrees to the question that comes before work on the cluster is discarded. */
export async function agreeToDiscard(page: Page): Promise<void> {
  await page.locator('dialog.dialog[open] .button-row button').first().click();
}

/** One of the work area's tabs that precede those of the web interfaces. */
export function paneTab(within: Page | Locator, name: 'Cluster' | 'Pool' | 'Terminal'): Locator {
  return button(within.locator('.browser-tabs'), name);
}

/** Opens the clock's menu of a guided page. */
async function clockMenu(within: Page | Locator): Promise<Locator> {
  const toggle = within.locator('.wb-time > button');
  if ((await toggle.getAttribute('aria-expanded')) !== 'true') await toggle.click();
  return within.locator('.wb-time .menu-items');
}

export async function speedUp(within: Page | Locator): Promise<void> {
  const speed = (await clockMenu(within)).getByRole('combobox');
  await speed.selectOption('60');
  await speed.press('Escape');
}

export async function changeLanguage(page: Page, name: 'Deutsch' | 'English'): Promise<void> {
  await openMenu(page);
  await page.getByRole('link', { name }).click();
}

/**
 * Waits until the cluster picture accepts input. It is inert until the run has opened; Playwright's `click` waits for
 * that, but `press` and `focus` do not.
 */
export async function expectPictureReady(within: Page | Locator): Promise<void> {
  await expect(within.locator('.wb-view')).toHaveJSProperty('inert', false);
}

export async function expectPanesInViewport(
  within: Page | Locator,
  panes = ['guide', 'cluster', 'terminal', 'timeline'],
): Promise<void> {
  for (const pane of panes)
    await expect(within.locator(`[data-pane="${pane}"]`)).toBeInViewport({ ratio: 0.99 });
}
