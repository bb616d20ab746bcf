/** Tests how a lesson's picture question loads. */
import { expect } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { openFully } from './support/quiet-network.ts';
import { test } from './support/test.ts';

const LESSON = '/en/zfs/basics/';
const CHECK = '.check[data-question="M5-P1"]';

test.use({ sharesContext: false });

test('it loads when the reader comes near, and an answer given before that counts', async ({ page }) => {
  await openFully(page, LESSON);
  const check = page.locator(CHECK);
  await expect(check.locator('astro-island[ssr]')).toBeAttached();
  const download = Promise.withResolvers<void>();
  await page.route('**/LessonPicture.*', (route) => download.promise.then(() => route.continue()));
  await check.getByRole('checkbox', { name: 'sdd' }).check();
  await check.getByRole('button').click();
  await expect(check.locator('astro-island[ssr]')).toBeAttached();
  download.resolve();
  await expect(check.locator('.picture-stage')).toHaveAttribute('data-event', 'over');
  await expect(check.locator('.picture-outcome .picture-result')).toHaveAttribute('data-state', 'right');
  await expectNoViolations(page, { within: CHECK });
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('it shows the picture and offers the solution', async ({ page }) => {
    await page.goto(LESSON);
    const check = page.locator(CHECK);
    await expect(check.getByRole('img').first()).toBeVisible();
    await expect(check.locator('button')).toBeHidden();
    await check.locator('summary').click();
    await expect(check.getByRole('listitem')).toContainText('sdd');
  });
});
