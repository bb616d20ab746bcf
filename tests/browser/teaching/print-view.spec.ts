import { expect, type Page } from '@playwright/test';
import { WEBINAR_SLIDES } from '#presenter/slides.ts';
import { openPrintView, PRINT_VIEWS } from '#tools/handout/print-view.ts';
import { slideLayout } from '../../release/support/slide-layout.ts';
import { SHORT_DECK } from '../../unit/presenter/short-deck.ts';
import { OWN_DECK, printedIds, saveDeck } from '../support/deck.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { clippedElements, PAPER } from '../support/paper.ts';
import { test } from '../support/test.ts';

/** Runs in the page: lists the boxes on a slide that cut off some of their text. */
function cutTexts(id: string): string[] {
  return [...document.querySelectorAll(`#${id} .slide-sheet :not(svg, svg *, .katex *, .sr-only)`)]
    .filter((box) => {
      const { overflowX, overflowY, clipPath } = getComputedStyle(box);
      const isCut =
        (overflowX !== 'visible' && box.scrollWidth > box.clientWidth + 2) ||
        (overflowY !== 'visible' && box.scrollHeight > box.clientHeight + 2);
      // A box that is clipped away holds text for screen readers.
      return isCut && clipPath === 'none' && box.clientWidth > 1 && box.textContent?.trim();
    })
    .map((box) => `"${box.textContent?.trim().slice(0, 30)}" is cut off.`);
}

/** Measures all slides in one call, because the page draws a frame between two calls. */
function layoutProblems(page: Page, ids: readonly string[]): Promise<string[]> {
  return page.evaluate(`${JSON.stringify(ids)}.flatMap((id) => {
    document.querySelector('#' + id + ' .slide-frame').scrollIntoView();
    return [...(${slideLayout})(id).problems, ...(${cutTexts})(id)].map((text) => id + ': ' + text);
  })`);
}

test.use({ viewport: { width: 1280, height: 1100 }, reducedMotion: 'reduce' });

// The German slides are measured on the screen.
test('all slides print light, unclipped and without controls, with stills of the demo and notes for the handout', async ({
  page,
  baseURL,
}) => {
  const errors = collectPageErrors(page);
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.addInitScript(() => localStorage.setItem('starlight-theme', 'dark'));
  await openPrintView(page, PRINT_VIEWS.allSlides, { site: new URL(baseURL ?? '').href, lang: 'en' });
  const ids = await printedIds(page);
  await expect(page.locator('.slide[data-place="away"]')).toHaveId('slide-12');
  await expect(page.locator('.course-code')).toHaveCount(0);
  await expect(page.locator(`#${ids.at(-1)} .slide-foot`)).toContainText(`${ids.length} / ${ids.length}`);
  await page.locator('.print-bar input').uncheck();
  await page.locator('[data-print="slides"]').waitFor();
  await page.emulateMedia({ media: 'print' });
  expect(await layoutProblems(page, ids)).toEqual([]);

  const pictures = (id: string) => page.locator(`#${id} :is(.cast, .pool-drawing)`).filter({ visible: true });
  await expect(pictures('slide-5')).toHaveText([/Web interface/, /free for maintenance/]);
  await expect(pictures('slide-migration')).toHaveText([/out of date/, /No customer/]);
  await expect(pictures('slide-8')).toHaveText([/€17.*€49/]);
  await expect(pictures('slide-l6-3')).toHaveText([/raidz1-1/, /8\sTB/, /sdc.*sdd/]);

  const powerCut = page.locator('[data-still][aria-label="PMX1 loses power"]');
  await expect(powerCut.locator('.demo-picture > svg')).toHaveAttribute('aria-label', /^PMX1, No power/);
  await expect(powerCut.locator('.still-terminal')).toContainText(/pvecm status.*Total votes: +2/);
  await expect(page.locator('[data-still] .demo-measured').first()).toContainText('min');

  await expect(powerCut.locator('.slide-sheet')).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');

  await page.locator('.print-bar input').dispatchEvent('click');
  await page.setViewportSize(PAPER);
  await expect(powerCut.locator('.slide-notes')).toBeVisible();
  const controls = page
    .locator(WEBINAR_SLIDES.map((id) => `#${id}`).join())
    .locator('.slide-cue, .button-primary, [type="range"]');
  await expect(controls.filter({ visible: true })).toHaveCount(0);
  expect(await page.evaluate(clippedElements)).toEqual([]);
  expect(errors).toEqual([]);
});

test('a custom deck prints one 4:3 slide a page, with stills of its demos and their script in the notes', async ({
  page,
  context,
}) => {
  await saveDeck(context, SHORT_DECK);
  await page.goto(`/en/${OWN_DECK}&view=print&format=4:3`);
  const ids = await printedIds(page);
  expect(ids.join(' ').replaceAll('slide-', '')).toBe(
    'own-title own-text 6 own-demo-still-1 own-demo-still-2 own-question-open own-question own-exercise 12-still-1 12-still-2 takeaways',
  );
  const still = page.locator('#slide-own-demo-still-1');
  await expect(still.locator('.still')).toContainText(/Corosync uses knet.*PMX1.*pvecm status/);
  await expect(still.locator('[data-kind="highlight"]')).toHaveText(/Transport:\s+knet/);
  await expect(page.locator('#slide-12-still-2 .still-terminal')).toContainText('# pvecm status');
  const { width, height } = await still.locator('.slide-sheet').boundingBox();
  expect(width / height).toBeCloseTo(4 / 3);
  expect(await layoutProblems(page, ids)).toEqual([]);
  const pdf = await page.pdf({ preferCSSPageSize: true });
  expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(ids.length);

  await expect(page.locator('.still-step')).toHaveCount(4);
  await expect(page.locator('.still-step').first()).toBeHidden();
  await page.getByLabel('With notes').check();
  await expect(page.locator('.still-step').first()).toBeVisible();
});
