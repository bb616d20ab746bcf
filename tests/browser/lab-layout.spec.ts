/** The layout of the first hour, the labs and the dock. Each state is reached once and measured at both sizes. */
import { expect, type Page, test } from '@playwright/test';
import { builtInCatalog, FIRST_HOUR_ID, labSlug } from '../../src/site/exercises/catalog.ts';
import { loadExercise } from '../../src/site/exercises/index.ts';
import { variantsOf } from '../../tools/test/scope.ts';
import { expectNoViolations, LANGUAGES } from './support/accessibility.ts';
import { expectFewButtons, goToNextStep } from './support/guide.ts';
import { expectNothingClipped, findLayoutFlaws } from './support/layout.ts';
import { collectPageErrors } from './support/page-errors.ts';

const PATIENT = { timeout: 60_000 };
const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };
const LABS = builtInCatalog().filter(({ kind, id }) => kind === 'lab' && id !== FIRST_HOUR_ID);

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: 'reduce' } });

/** Returns a function that checks the page's state at both sizes, and that Next is where it was first seen. */
function layoutCheck(page: Page): (state: string) => Promise<void> {
  const places = new Map<string, string>();
  const expectSamePlace = async (key: string, selector: string, message: string) => {
    const [place] = await page.locator(selector).evaluateAll((elements) =>
      elements.map((element) => {
        const { left, top, right, bottom } = element.getBoundingClientRect();
        return [left, top, right, bottom].map(Math.round).join(' ');
      }),
    );
    if (place === undefined) return;
    if (!places.has(key)) places.set(key, place);
    expect.soft(place, `the place of ${selector} in ${message}`).toBe(places.get(key));
  };
  return async (state) => {
    const isPaper = (await page.locator('.lab-paper').count()) > 0;
    if (!isPaper) await expect(page.locator('.pic-part').first()).toBeAttached(PATIENT);
    for (const size of [PHONE, LAPTOP]) {
      const message = `${state} at ${size.width} px`;
      await page.setViewportSize(size);
      // A paper lab is part of an ordinary page, which the learner scrolls.
      if (isPaper) await page.locator('.guide').evaluate((guide) => guide.scrollIntoView({ block: 'end' }));
      await expectNothingClipped(page, message);
      await expect.soft(page.locator('.guide-actions'), message).toBeInViewport({ ratio: 0.99 });
      // Before a step is done, the row of actions stands for Next.
      for (const selector of isPaper ? [] : ['.lab-next', '.guide-actions'])
        await expectSamePlace(`${size.width} ${selector}`, selector, message);
    }
  };
}

async function helpUntil(page: Page, offer: RegExp): Promise<void> {
  const help = page.locator('.guide-help');
  if (/Stelle zeigen|show me where/.test(await help.innerText())) await help.click();
  await expect(help).toHaveText(offer, PATIENT);
  await help.click();
}

const chooseMode = (page: Page, mode: 'click' | 'type') =>
  page.addInitScript((value) => localStorage.setItem('quorate-input-mode', value), mode);

test('the layout check reports a clipped name and overlapping controls', async ({ page }) => {
  await page.setContent(`<main>
    <p class="pic-node-name" style="width: 1em; overflow: hidden; text-overflow: ellipsis">PMX1</p>
    <p class="pic-node-name">PMX2</p>
    <button>Back</button><button>Hint</button><button style="margin-left: -1em">Next</button>
  </main>`);
  expect(await findLayoutFlaws(page.locator('main'))).toEqual([
    '"PMX1" is clipped',
    '"Hint" overlaps "Next"',
  ]);
});

for (const [lang, mode] of variantsOf([
  ['de', 'click'],
  ['en', 'click'],
  ['de', 'type'],
] as const)) {
  test(`each step of the first hour and its result fit the screen: ${lang}, ${mode}`, async ({ page }) => {
    test.setTimeout(400_000);
    const complaints = collectPageErrors(page);
    const { steps } = await loadExercise(FIRST_HOUR_ID, lang);
    const expectLayout = layoutCheck(page);
    const expectFits = async (state: string) => {
      await expectLayout(state);
      await expect(page.locator('[data-picture] [data-node]').first()).toBeVisible(PATIENT);
      const hidden = await page
        .locator('.guide-text')
        .evaluate((text) => text.scrollHeight - text.clientHeight);
      expect.soft(hidden, `hidden pixels in ${state}`).toBe(0);
      await expectFewButtons(page);
    };
    await chooseMode(page, mode);
    await page.goto(lang === 'de' ? '/first-hour/' : '/en/first-hour/');
    await expect(page.locator(mode === 'click' ? '.lab-where' : '.guide-task')).toBeVisible(PATIENT);
    for (const step of steps) {
      await expect(page.locator('.guide h2')).toHaveText(step.title);
      if (step.prediction) {
        await expectFits(`${step.id} prediction`);
        await page.locator('.lab-predict input').first().check();
        await page.keyboard.press('Enter');
      }
      await expect(page.locator('.guide-goals > li')).toHaveCount(step.goals.length);
      await expectFits(`${step.id} task`);
      await helpUntil(page, /für mich erledigen|do it for me/);
      for (const { id } of step.questions) {
        await expect(page.locator('form.question')).toBeVisible(PATIENT);
        await expectFits(`${step.id} question ${id}`);
        await helpUntil(page, /Antwort zeigen|show the answer/);
        await page
          .getByRole('radio', { name: await page.locator('.lab-answered .answer-text').innerText() })
          .check();
        await page.keyboard.press('Enter');
      }
      await expect(page.locator('.lab-next')).toBeFocused(PATIENT);
      await expectFits(`${step.id} result`);
      if (step.id === 'lose') {
        await page.locator('.guide-steps > button').press('Enter');
        await expectNoViolations(page, { state: 'a result and the menu of steps' });
        await page.getByRole('button', { name: steps[0].title }).press('Enter');
        await expect(page.locator('.guide-result')).toContainText(steps[0].done);
        await page.locator('.guide-actions button').press('Enter');
      }
      await goToNextStep(page);
    }
    await expect(page.locator('.tour-figure')).toHaveCount(2);
    await expect(page.locator('.guide a, .guide-actions button')).toHaveCount(1);
    await expectFits('the end');
    expect(complaints).toEqual([]);
  });
}

for (const { lang, root } of variantsOf(LANGUAGES)) {
  test(`the first step of each lab fits the screen: ${lang}`, async ({ page }) => {
    test.setTimeout(LABS.length * 15_000);
    const expectLayout = layoutCheck(page);
    // One mode for each language covers both at no extra cost.
    await chooseMode(page, lang === 'de' ? 'click' : 'type');
    for (const { id } of LABS) {
      await page.goto(`${root}${labSlug(id)}/`);
      await expect(page.locator('astro-island:not([ssr]) .guide h2'), id).toBeVisible(PATIENT);
      await expectLayout(id);
    }
  });
}

for (const lesson of ['getting-started/arriving', 'clustering/what-a-cluster-is']) {
  test(`the dock beside the German lesson ${lesson} shows whole names`, async ({ page }) => {
    await page.goto(`/${lesson}/`);
    for (const fold of await page.locator(':is(.in-depth, .live-more):has(.command-run) > summary').all())
      await fold.click();
    await page
      .getByRole('button', { name: /^Ausführen/ })
      .first()
      .click();
    const dock = page.locator('.wb[data-layout="dock"]');
    await expect(dock.getByRole('button', { name: /: PMX2$/ })).toBeVisible(PATIENT);
    await expectNothingClipped(page, lesson, dock);
  });
}
