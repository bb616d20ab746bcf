/** The cluster and pool pictures by keyboard. */
import { expect, type Locator, type Page } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { button, press } from './support/buttons.ts';
import { resumePageClock, stopPageClock } from './support/clock.ts';
import { openFully } from './support/quiet-network.ts';
import { test } from './support/test.ts';
import { expectPictureReady } from './support/workbench.ts';

test.use({ viewport: { width: 1366, height: 768 } });

async function expectOneTabStop(page: Page, picture: Locator): Promise<void> {
  const parts = picture.getByRole('button');
  await parts.first().focus();
  for (const [key, part] of [
    ['End', parts.last()],
    ['Home', parts.first()],
    ['ArrowRight', parts.nth(1)],
    ['ArrowDown', parts.nth(2)],
    ['ArrowLeft', parts.nth(1)],
  ] as const) {
    await page.keyboard.press(key);
    await expect(part, key).toBeFocused();
  }
  await expect(parts.nth(1)).toHaveJSProperty('tabIndex', 0);
  await expect(picture.locator('button:not([tabindex="-1"])')).toHaveCount(1);
  await expect(picture).toHaveAccessibleDescription(/arrow keys/);
  await page.keyboard.press('Shift+Tab');
  await expect(picture.locator(':focus')).toHaveCount(0);
  await page.keyboard.press('Tab');
  await expect(parts.nth(1)).toBeFocused();
  const visibleHint = () => picture.evaluate((root) => getComputedStyle(root, '::after').content);
  await expect.poll(visibleHint).toContain('arrow keys');
  await expectNoViolations(page, { within: '.pic' });
}

test('the cluster and the pool picture are one Tab stop each', async ({ page }) => {
  await page.goto('/en/sandbox/');
  await expectPictureReady(page);
  await expectOneTabStop(page, page.getByRole('toolbar', { name: 'Picture of the cluster' }));
  await button(page, 'Pool').click();
  await expectOneTabStop(page, page.getByRole('toolbar', { name: 'Picture of the pools' }));
});

test('the focus returns from a fault menu and follows a guest to another node', async ({ page }) => {
  await openFully(page, '/en/');
  const guestOn = (node: string) => page.locator(`button[data-part="guest ${node} 100"]`);
  await stopPageClock(page, '[data-node=PMX1][data-power=off]');
  await press(page, 'Cut power: PMX1');
  await expect(page.getByRole('button', { name: 'Turn on: PMX1' })).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menuitem').first()).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(guestOn('PMX1')).toBeFocused();
  await resumePageClock(page);
  await expect(guestOn('PMX2')).toBeFocused();
});
