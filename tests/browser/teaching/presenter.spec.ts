import { expect, type Page } from '@playwright/test';
import { COURSE } from '../../../src/site/course/course-map.ts';
import { loadExercise } from '../../../src/site/exercises/index.ts';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from '../support/accessibility.ts';
import { expectResultOnScreen, expectStep, finishStep } from '../support/demo.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { test } from '../support/test.ts';

const PATIENT = { timeout: 30_000 };

const currentSlide = (page: Page) => page.locator('.slide[data-place="current"]');

async function openDeck(page: Page, root: string, view: string) {
  await page.goto(`${root}presenter/deck/?deck=talk&view=${view}`);
  await expect(currentSlide(page)).toBeVisible(PATIENT);
}

/** Checks that both windows show the slide with this title. */
async function expectBoth(windows: readonly Page[], title: string) {
  for (const page of windows)
    await expect(currentSlide(page).locator('h2').first()).toHaveText(title, PATIENT);
}

/** Titles of the whole talk in its order. */
const talkTitles = (page: Page) =>
  page
    .locator('.slide[data-of-talk]')
    .evaluateAll((slides) => slides.map((slide) => slide.getAttribute('data-title') ?? ''));

/** Plays the whole demo with a clicker, with a reload halfway. Returns its downtime and data loss. */
async function playDemo(speaker: Page, audience: Page) {
  await expectStep(speaker, 'look-around', 'ready');
  for (const step of (await loadExercise('live-demo')).steps) {
    await finishStep(speaker, 'PageDown');
    await expectStep(speaker, step.id, 'done');
    await expectResultOnScreen(audience, step);
    if (step.id !== 'replicate') continue;
    await expect(speaker.locator('.slide-demo-notes')).toBeInViewport({ ratio: 0.5 });
    await speaker.reload();
    await expectResultOnScreen(speaker, step);
  }
  return audience.locator('.demo-measured').allTextContents();
}

/** Runs in the page: lists a slide's widgets, pictures and tables that are invisible or overlap its footer. */
function clippedElements(slide: Element): string[] {
  // The demo fills the slide and has no footer.
  const foot = slide.querySelector('.slide-foot')?.getClientRects()[0]?.top ?? innerHeight;
  return [...slide.querySelectorAll('.slide-body :is(.widget, .wb, figure, table, li)')].flatMap((piece) => {
    if (piece.parentElement?.closest('.widget, .wb, figure')) return [];
    // A slide may have one version for the full talk and one for the other decks.
    if (piece.closest(':root:not([data-original]) .slide-original, [data-original] .slide-updated'))
      return [];
    const contents = new Range();
    contents.selectNodeContents(piece);
    const hasBox = getComputedStyle(piece).display !== 'contents';
    const { width, bottom } = (hasBox ? piece : contents).getBoundingClientRect();
    const name = `${slide.id}: ${piece.tagName} ${piece.className}`;
    // Lists below a picture are meant for readers of the lesson, so a slide may hide them.
    if (width === 0) return piece.tagName === 'LI' ? [] : [`${name} cannot be seen`];
    return bottom > foot + 1 ? [`${name} reaches ${Math.round(bottom - foot)} px below the sheet`] : [];
  });
}

test('the talk is given with a clicker in two windows, to the end of the demo and of the talk', async ({
  context,
  page: speaker,
}) => {
  test.slow();
  const complaints = collectPageErrors(speaker);
  await openDeck(speaker, '/', 'speaker');
  const audience = await context.newPage();
  await openDeck(audience, '/', 'audience');
  const windows = [speaker, audience];
  const titles = await talkTitles(speaker);
  expect(titles.length).toBeGreaterThanOrEqual(15);

  let measured: string[] = [];
  for (const [index, title] of titles.entries()) {
    await expectBoth(windows, title);
    if (index === 4) {
      await audience.reload();
      await expectBoth(windows, title);
    }
    if (await currentSlide(speaker).locator('.demo').count()) {
      measured = await playDemo(speaker, audience);
    }
    const hidden = currentSlide(audience).locator('[data-unrevealed]');
    for (let left = await hidden.count(); left > 0; left--) {
      await speaker.keyboard.press('PageDown');
      await expect(hidden).toHaveCount(left - 1);
    }
    // Key presses step through the slide's widget before they advance to the next slide.
    const id = await currentSlide(speaker).getAttribute('id');
    while (index < titles.length - 1 && (await currentSlide(speaker).getAttribute('id')) === id)
      await speaker.keyboard.press('PageDown');
  }
  expect(measured).toHaveLength(2);
  await audience.reload();
  for (const window of windows)
    await expect(window.locator('.bet-table tbody tr').nth(1).locator('strong')).toHaveText(measured);
  expect(complaints).toEqual([]);
});

for (const { lang, root, colorScheme } of LANGUAGES) {
  test.describe(`the talk (${lang})`, () => {
    test.use({ colorScheme });

    test('shows every slide of every module without clipping', async ({ page }) => {
      test.slow();
      for (let module = 0; module < COURSE.length; module++) {
        const format = module % 2 ? '4:3' : '16:9';
        await page.goto(`${root}presenter/modules/?deck=M${module}&format=${format}`);
        await expect(currentSlide(page)).toBeVisible(PATIENT);
        const slides = await page.locator(`.slide[data-module="M${module}"]`).count();
        expect(slides).toBeGreaterThan(0);
        await expect(page.getByRole('banner')).toHaveCount(0);
        await expect(currentSlide(page).locator('.slide-sheet')).toBeInViewport({ ratio: 0.999 });
        for (let slide = 0; slide < slides; slide++) {
          await expect(currentSlide(page)).toHaveAttribute('data-module', `M${module}`);
          expect(await currentSlide(page).evaluate(clippedElements)).toEqual([]);
          await page.keyboard.press('Shift+ArrowRight');
        }
      }
    });

    test('passes axe in both views, the help dialog and the presenter page', async ({ page }) => {
      await openDeck(page, root, 'speaker');
      await expectNoViolations(page, { bothThemes: false });
      await page.keyboard.press('?');
      await expect(page.getByRole('dialog')).toBeVisible();
      await expectNoViolations(page, { bothThemes: false });
      await page.keyboard.press('Escape');
      await openDeck(page, root, 'audience');
      await expectNoViolations(page, { bothThemes: false });
      await page.goto(`${root}presenter/`);
      await expectNoViolations(page, { bothThemes: false });
      await page.setViewportSize({ width: 320, height: 640 });
      await expectNoSidewaysScroll(page);
    });
  });
}

test.describe('on a tablet', () => {
  test.use({ hasTouch: true });

  test('a swipe changes slides, unless it starts on a widget', async ({ page }) => {
    await openDeck(page, '/en/', 'audience#slide-3');
    const hand = await page.context().newCDPSession(page);
    const swipe = async (fromX: number, toX: number, y: number) => {
      const at = (x: number) => ({ touchPoints: [{ x, y }] });
      await hand.send('Input.dispatchTouchEvent', { type: 'touchStart', ...at(fromX) });
      await hand.send('Input.dispatchTouchEvent', { type: 'touchMove', ...at(toX) });
      await hand.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    };
    const first = (await currentSlide(page).getAttribute('id')) ?? '';
    const widget = await currentSlide(page).locator('.widget').first().boundingBox();
    await swipe(500, 300, (widget?.y ?? 0) + 40);
    await expect(currentSlide(page)).toHaveAttribute('id', first);
    await swipe(500, 300, 60);
    await expect(currentSlide(page)).not.toHaveAttribute('id', first);
    await swipe(300, 500, 60);
    await expect(currentSlide(page)).toHaveAttribute('id', first);
  });
});
