import { expect, type Page, test } from '@playwright/test';
import { WEBINAR_SLIDES } from '../../src/presenter/slides.ts';
import { LANGUAGES } from './support/accessibility.ts';
import { expectStep, finishStep } from './support/demo.ts';
import { textSizesIn } from './support/text-sizes.ts';

const PATIENT = { timeout: 30_000 };

/** Minimum font sizes on a slide 1280 px wide. The terminal's is smaller, so that the widest Proxmox VE table fits. */
const SMALLEST = { text: 20, terminal: 17.5 };

const SCREENS = [
  { width: 1280, height: 720, format: '16:9' },
  { width: 3840, height: 2160, format: '16:9' },
  { width: 1024, height: 768, format: '4:3' },
] as const;

const SHEET = { '16:9': 720, '4:3': 960 } as const;

const sheet = (page: Page) => page.locator('.slide[data-place="current"] .slide-sheet');

/** Returns the text on the slide that is too small to read from the last row. */
async function tooSmall(page: Page, scale: number) {
  const letters = await textSizesIn(sheet(page));
  expect(letters).not.toEqual([]);
  return letters.filter(
    ({ px, isTerminal }) => px < (isTerminal ? SMALLEST.terminal : SMALLEST.text) * scale - 0.1,
  );
}

for (const { lang, root, colorScheme } of LANGUAGES) {
  for (const { width, height, format } of SCREENS) {
    test.describe(`${width} × ${height} (${lang})`, () => {
      test.use({ colorScheme, viewport: { width, height } });

      test('every slide of the talk, including its widgets, can be read from the last row', async ({
        page,
      }) => {
        const scale = Math.min(width / 1280, height / SHEET[format]);
        await page.goto(`${root}presenter/deck/?view=audience&deck=talk&format=${format}`);
        await expect(sheet(page)).toBeVisible(PATIENT);
        const slides = await page.locator('.slide[data-of-talk]').count();
        for (let slide = 0; slide < slides; slide++) {
          if (await sheet(page).locator('.demo').count())
            await expect(sheet(page).locator('.xterm-rows')).toContainText('root@PMX1', PATIENT);
          // Poll, because a slide is only scaled at its first paint.
          await expect.poll(() => tooSmall(page, scale), `slide ${slide + 1}`).toEqual([]);
          await page.keyboard.press('Shift+ArrowRight');
        }
        await sheet(page)
          .locator('.slide-foot')
          .evaluate((foot) => foot.style.setProperty('font-size', '19px'));
        expect(await tooSmall(page, scale)).not.toEqual([]);
      });
    });
  }
}

test('every slide of the webinar can be read from the last row', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/presenter/webinar/');
  await expect(page.locator('.stage')).toBeAttached(PATIENT);
  for (const id of WEBINAR_SLIDES) {
    await expect(page.locator('.slide[data-place="current"]')).toHaveId(id);
    await expect.poll(() => tooSmall(page, 1), id).toEqual([]);
    await page.keyboard.press('Shift+ArrowRight');
  }
});

test('the failover and its result can be read from the last row', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/presenter/deck/?view=audience&deck=short');
  await expect(page.locator('.stage')).toBeAttached(PATIENT);
  await page.keyboard.press('o');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /Live.Demo/ })
    .click();
  await expectStep(page, 'arm', 'ready');
  for (const step of ['arm', 'plug', 'recovery', 'boot', 'measure']) {
    await finishStep(page, 'PageDown');
    await expectStep(page, step, 'done');
    expect(await tooSmall(page, 1), step).toEqual([]);
  }
});
