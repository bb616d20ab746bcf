/** The tour and its game. The game's outcomes are tested in `tests/unit/course/models/shop-game/`. */
import { expect, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { recordAnnouncements } from './support/announcements.ts';
import { press } from './support/buttons.ts';
import { test } from './support/test.ts';

const GAME = '#figure-dual-node-finished';

const resultOf = (page: Page) => page.locator(GAME).getByRole('status');

test('the landing page leads to the tour, which begins with the bicycle', async ({ page }) => {
  await page.goto('/en/');
  await page.getByRole('link', { name: 'Start the tour' }).click();
  await expect(page.locator('#figure-quorum-silence .cast:visible')).toBeInViewport({ ratio: 0.9 });
  await expect(page.locator('#starlight__sidebar, .mark-read, .question, .session')).toHaveCount(0);
  await expect(page.locator('.live-figure').last()).toHaveId(GAME.slice(1));
});

test.describe('at 320 px with reduced motion', () => {
  test.use({ viewport: { width: 320, height: 700 }, reducedMotion: 'reduce' });

  test('a reader wins a challenge by keyboard, and hears the outcome', async ({ page }) => {
    const said = await recordAnnouncements(page);
    await page.goto('/en/course/quiz/');
    const game = page.locator(GAME);
    const hear = (text: RegExp) => expect.poll(() => said.join()).toMatch(text);
    for (const lan of [1, 2]) await press(game, `Cut LAN ${lan} of PMX1`);
    await hear(/HA does not notice a LAN failure/);
    await hear(/solved: Close the shop for good/);
    await expect(game.getByRole('button', { name: 'Repair LAN 2 of PMX1' })).toBeFocused();
    await press(game, 'Next challenge');
    await hear(/Challenge 2 of 5/);
    await press(game, 'Safeguards');
    await game.getByRole('checkbox', { name: 'QDevice' }).press('Space');
    await expect(page).toHaveURL(/\?shop=sum:\w+,without:qdevice,challenge:loseOrder$/);
    await expectNoSidewaysScroll(page);
    await expectNoViolations(page, { within: GAME });
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, reducedMotion: 'reduce' });

  test('the challenge, the cluster and a long verdict fit below the header', async ({ page }) => {
    await page.goto(`/tour/${GAME}?shop=moves:replication.pmx1`);
    await expect(resultOf(page)).toContainText('HA-Master');
    const parts = [page.getByRole('banner'), page.locator(`${GAME} .live-ask:visible`), resultOf(page)];
    const [header, challenge, verdict] = await Promise.all(parts.map((part) => part.boundingBox()));
    expect(verdict.y + verdict.height - challenge.y).toBeLessThan(844 - header.height);
  });
});

test('without Web Workers, the game says that it cannot play the move', async ({ page }) => {
  await page.goto('/en/course/quiz/');
  await page.evaluate(() => Reflect.deleteProperty(window, 'Worker'));
  await page.getByRole('button', { name: 'Cut the power of PMX1' }).click();
  await expect(resultOf(page)).toContainText('The simulator could not play this move');
  await expect(page.getByText('Check your connection')).toBeHidden();
});

test('a link replays its moves, and "Copy link" passes them on', async ({ page, context }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(`/en/tour/${GAME}?shop=without:ha,moves:link0.pmx1`);
  await expect(resultOf(page)).toContainText('without HA nothing starts the shop');
  await expect(resultOf(page).getByRole('link')).toHaveAttribute('href', '/en/dual-node/configuring-ha/');
  await page.locator(GAME).getByRole('button', { name: 'Copy link' }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(page.url());
});

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('the game shows a failover and a shop that stays closed', async ({ page }) => {
    await page.goto('/en/tour/');
    await expect(page.locator(GAME).locator('p:visible')).toHaveText([/3 orders are missing/, /closed.*LAN/]);
    await expect(page.locator('.live-figure').getByRole('button')).toHaveCount(0);
  });
});
