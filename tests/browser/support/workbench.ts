import { expect, type Locator, type Page } from '@playwright/test';

export async function openMenu(within: Page | Locator): Promise<void> {
  const button = within.locator('.wb-menu > button');
  if ((await button.getAttribute('aria-expanded')) !== 'true') await button.click();
}

export async function chooseInMenu(within: Page | Locator, name: string | RegExp): Promise<void> {
  await openMenu(within);
  await within.locator('.wb-menu-items').getByRole('button', { name }).click();
}

/** The first picture is inert until the run has opened. `click` waits for that; `press` and `focus` do not. */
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
