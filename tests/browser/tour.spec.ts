/** The tour and its game. The game's outcomes are tested in `tests/unit/course/models/shop-game/`. */
import { expect, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { recordAnnouncements } from './support/announcements.ts';
import { test } from './support/test.ts';

const ANSWERING = { timeout: 30_000 };
const GAME = '#figure-dual-node-finished';

const resultOf = (page: Page) => page.locator(GAME).getByRole('status');

test('the landing page leads to the tour, which begins with the bicycle and counts for no progress', async ({
  page,
}) => {
  await page.goto('/en/');
  await page.getByRole('link', { name: 'Why two servers are not enough' }).click();
  await expect(page.locator('#figure-quorum-silence .cast:visible')).toBeInViewport({ ratio: 0.9 });
  await expect(page.locator('#starlight__sidebar, .mark-read, .question, .session')).toHaveCount(0);
  await expect(page.locator('.live-figure').last()).toHaveId(GAME.slice(1));
});

test.describe('at 320 px with reduced motion', () => {
  test.use({ viewport: { width: 320, height: 700 }, reducedMotion: 'reduce' });

  test('a reader wins the three challenges by keyboard, and hears each outcome', async ({ page }) => {
    const said = await recordAnnouncements(page);
    await page.goto('/en/course/quiz/');
    const game = page.locator(GAME);
    const press = (name: string) => game.getByRole('button', { name }).press('Enter');
    await press('Cut the power of PMX1');
    await expect.poll(() => said.join(), ANSWERING).toMatch(/3 orders are lost.*Challenge 1 is solved/);
    await expect(game.getByRole('button', { name: 'Restore the power of PMX1' })).toBeFocused();
    await press('Again');
    await press('Cut LAN 1 of PMX1');
    await press('Cut LAN 2 of PMX1');
    await expect(resultOf(page)).toContainText(/HA does not watch the LAN.*Challenge 2 is solved/, ANSWERING);
    await press('Again');
    await press('Cut the power of PMX2');
    await expect(resultOf(page)).toContainText('The shop stays open', ANSWERING);
    await game.getByRole('checkbox', { name: 'QDevice' }).press('Space');
    await expect(resultOf(page)).toContainText('That solves all three challenges', ANSWERING);
    await expect(page).toHaveURL(/\?shop=without:qdevice,moves:pmx2$/);
    await expectNoSidewaysScroll(page);
    await expectNoViolations(page, { within: GAME });
  });
});

test('a link replays its moves, "Copy link" passes them on, and a damaged link says so', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(`/en/tour/${GAME}?shop=without:ha,moves:link0.pmx1`);
  await expect(resultOf(page)).toContainText('without HA nothing starts the shop', ANSWERING);
  await expect(resultOf(page).getByRole('link')).toHaveAttribute('href', '/en/dual-node/configuring-ha/');
  await page.locator(GAME).getByRole('button', { name: 'Copy link' }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(page.url());
  await page.goto(`/en/tour/${GAME}?shop=moves:pmx3`);
  await expect(resultOf(page)).toContainText(/The shop is open on PMX1.*cannot be read/);
});

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('the game shows a failover and a shop that stays closed', async ({ page }) => {
    await page.goto('/en/tour/');
    await expect(page.locator(GAME).locator('p:visible')).toHaveText([/3 orders are lost/, /closed.*LAN/]);
    await expect(page.locator('.live-figure').getByRole('button')).toHaveCount(0);
  });
});
