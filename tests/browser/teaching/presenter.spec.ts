import { expect, type Page } from '@playwright/test';
import { expectNoViolations } from '../support/accessibility.ts';
import { currentSlide, openBothViews, openDeck } from '../support/deck.ts';
import { expectStep } from '../support/demo.ts';
import { test } from '../support/test.ts';

const TALK = '/en/presenter/deck/?deck=talk';

async function goTo(page: Page, slide: number): Promise<void> {
  await page.keyboard.press('g');
  await page.getByRole('dialog').getByRole('spinbutton').fill(String(slide));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
}

test('the keys darken the screen, enlarge and point in both windows, and lead to any slide', async ({
  page: speaker,
}) => {
  const audience = await openBothViews(speaker, TALK);
  await expect(speaker).toHaveTitle(/^Speaker, with notes: /);
  await expect(audience).toHaveTitle(/^Audience: /);
  await speaker.keyboard.press('b');
  await expect(audience.locator('.stage-dark')).toBeVisible();
  await expect(speaker.locator('.stage-dark')).toHaveCount(0);
  await speaker.keyboard.press('b');
  await expect(audience.locator('.stage-dark')).toHaveCount(0);

  await goTo(speaker, 6);
  const title = (await currentSlide(speaker).getAttribute('data-title')) ?? '';
  await expect(currentSlide(audience)).toHaveAttribute('data-title', title);
  // Only this deck and the short talk quote the original's figures.
  await expect(currentSlide(audience).locator('.slide-original')).toBeVisible();

  const sheet = await currentSlide(speaker).locator('.slide-sheet').boundingBox();
  await speaker.mouse.move((sheet?.x ?? 0) + 100, (sheet?.y ?? 0) + 100);
  const widthOf = async () =>
    (await currentSlide(audience).locator('.slide-sheet').boundingBox())?.width ?? 0;
  const whole = await widthOf();
  await speaker.keyboard.press('z');
  await expect.poll(widthOf).toBeCloseTo(2 * whole, 0);
  await speaker.keyboard.press('z');
  await expect.poll(widthOf).toBeCloseTo(whole, 0);

  await speaker.keyboard.press('l');
  const pointerAt = async () => (await audience.locator('.stage-pointer').boundingBox())?.x ?? 0;
  const before = await pointerAt();
  await speaker.mouse.move((sheet?.x ?? 0) + 300, (sheet?.y ?? 0) + 100);
  await expect.poll(pointerAt).toBeGreaterThan(before + 50);
  await speaker.keyboard.press('l');
  await expect(audience.locator('.stage-pointer')).toHaveCount(0);

  await speaker.keyboard.press('q');
  await expect(audience.locator('.stage .stage-code svg')).toBeVisible();
  await speaker.keyboard.press('q');
  await expect(audience.locator('.stage .stage-code')).toHaveCount(0);

  await speaker.keyboard.press('o');
  await speaker.getByRole('dialog').getByRole('listitem').nth(3).getByRole('button').click();
  const fourth = (await currentSlide(speaker).getAttribute('data-title')) ?? '';
  expect(fourth).not.toBe(title);
  const late = await openDeck(await speaker.context().newPage(), TALK);
  for (const window of [audience, late])
    await expect(currentSlide(window)).toHaveAttribute('data-title', fourth);
});

test('on one screen, the talk shows its notes, clocks and help, goes full screen and holds a wake lock', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const request = async () => {
      document.documentElement.dataset.awake = 'yes';
    };
    Object.defineProperty(navigator, 'wakeLock', { value: { request } });
  });
  await openDeck(page, '/en/presenter/webinar/?view=solo');
  await expect(page.locator('html')).toHaveAttribute('data-awake', 'yes');
  await expect(currentSlide(page).locator('.slide-notes')).toBeVisible();
  await expect(page.locator('.stage-clocks')).toContainText('of 35:00');
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await expectNoViolations(page);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.keyboard.press('f');
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
});

test('with a saved offline copy, the talk works without a network', async ({ page, context }) => {
  await page.goto('/en/presenter/');
  await page.locator('[data-copy=en] [data-action=save]').click();
  await expect(page.locator('[data-copy=en][data-status=saved]')).toBeVisible();
  await context.setOffline(true);
  await expect(page.evaluate(() => fetch('/not-kept'))).rejects.toThrow();

  await openDeck(page, `${TALK}&view=speaker#slide-12`);
  await expectStep(page, 'look-around', 'ready');
  await page.keyboard.press('PageDown');
  await expect(currentSlide(page).locator('.term-log')).toContainText('pve-manager/');
});

test.describe('on a tablet', () => {
  test.use({ hasTouch: true });

  test('a swipe changes slides, unless it starts on a widget', async ({ page }) => {
    await openDeck(page, '/en/presenter/webinar/#slide-l2-1');
    const hand = await page.context().newCDPSession(page);
    const swipe = async (fromX: number, toX: number, y: number) => {
      const at = (x: number) => ({ touchPoints: [{ x, y }] });
      await hand.send('Input.dispatchTouchEvent', { type: 'touchStart', ...at(fromX) });
      await hand.send('Input.dispatchTouchEvent', { type: 'touchMove', ...at(toX) });
      await hand.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    };
    const address = page.url();
    const widget = await currentSlide(page).locator('.widget').first().boundingBox();
    await swipe(500, 300, (widget?.y ?? 0) + 40);
    await expect(page).toHaveURL(address);
    const first = 'slide-3';
    await page.evaluate((id) => location.assign(`#${id}`), first);
    await expect(currentSlide(page)).toHaveAttribute('id', first);
    await swipe(500, 300, 60);
    await expect(currentSlide(page)).not.toHaveAttribute('id', first);
    await swipe(300, 500, 60);
    await expect(currentSlide(page)).toHaveAttribute('id', first);
  });
});
