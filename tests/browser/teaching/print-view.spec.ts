import { expect, type Page } from '@playwright/test';
import { WEBINAR_SLIDES } from '../../../src/presenter/slides.ts';
import { slideLayout } from '../../release/support/slide-layout.ts';
import { LANGUAGES } from '../support/accessibility.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { printedIds } from '../support/print-view.ts';
import { test } from '../support/test.ts';

/** `all` has the slides of the full talk, the workshop and the modules. */
const DECKS = {
  webinar: 'presenter/webinar/?view=print',
  'webinar in 4:3': 'presenter/webinar/?view=print&format=4:3',
  all: 'presenter/modules/?view=print&deck=all',
};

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

async function layoutProblems(page: Page, ids: readonly string[]): Promise<string[]> {
  const found: string[] = [];
  for (const id of ids) {
    await page.locator(`#${id} .slide-frame`).evaluate((frame) => frame.scrollIntoView());
    const { problems } = await page.evaluate(slideLayout, id);
    found.push(...[...problems, ...(await page.evaluate(cutTexts, id))].map((text) => `${id}: ${text}`));
  }
  return found;
}

test.use({ viewport: { width: 1280, height: 1100 }, reducedMotion: 'reduce' });

for (const { lang, root } of LANGUAGES) {
  for (const [deck, address] of Object.entries(DECKS)) {
    test(`nothing overlaps or is cut off in print (${deck}, ${lang})`, async ({ page }) => {
      test.slow();
      const errors = collectPageErrors(page);
      await page.goto(root + address);
      const ids = await printedIds(page);
      await page.emulateMedia({ media: 'print' });
      expect(await layoutProblems(page, ids)).toEqual([]);
      expect(errors).toEqual([]);
    });
  }
}

test('the printed webinar is light, has stills in place of the demo, and no controls or cues', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.addInitScript(() => localStorage.setItem('starlight-theme', 'dark'));
  await page.goto(`/en/${DECKS.webinar}`);
  const ids = await printedIds(page);
  const stills = [1, 2, 3, 4, 5, 6].map((number) => `slide-12-still-${number}`);
  expect(ids).toEqual(WEBINAR_SLIDES.flatMap((id) => (id === 'slide-12' ? stills : id)));
  await expect(page.locator(`#${ids.at(-1)} .slide-foot`)).toContainText(`${ids.length} / ${ids.length}`);

  const pictures = (id: string) => page.locator(`#${id} :is(.cast, .pool-drawing)`).filter({ visible: true });
  await expect(pictures('slide-5')).toHaveText([/Web interface/, /free for maintenance/]);
  await expect(pictures('slide-migration')).toHaveText([/out of date/, /No customer/]);
  await expect(pictures('slide-8')).toHaveText([/€17.*€49/]);
  await expect(pictures('slide-l6-3')).toHaveText([/raidz1-1/, /8\sTB/, /sdc.*sdd/]);

  const powerCut = page.getByRole('region', { name: 'PMX1 loses power' });
  await expect(powerCut.locator('[data-node="PMX1"]')).toHaveAttribute('data-power', 'off');
  await expect(powerCut.locator('.still-terminal')).toContainText(/pvecm status.*Total votes: +2/);
  await expect(page.locator(`#${stills.at(-1)} .demo-measured`).first()).toContainText('min');

  await page.getByLabel('With notes').check();
  await page.emulateMedia({ media: 'print' });
  await expect(powerCut.locator('.slide-sheet')).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  await expect(powerCut.locator('.slide-notes')).toBeVisible();
  const controls = page
    .locator('.slide')
    .locator('.slide-cue, .button-primary, [type="range"], .wager-form input');
  await expect(controls.filter({ visible: true })).toHaveCount(0);
});
