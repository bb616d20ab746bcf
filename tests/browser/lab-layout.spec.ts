/** The layout of "Build a cluster", and of one lab of each kind. `first-step.test.ts` limits the texts of all labs. */
import { expect, type Page } from '@playwright/test';
import { BUILD_A_CLUSTER_ID, labSlug } from '#site/exercises/catalog.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { linesOf, openingTexts } from '../unit/widgets/activities/lab/task-pane-lines.ts';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from './support/accessibility.ts';
import { textAt } from './support/built-site.ts';
import { hardestOfEachKind, largest, loadLabs } from './support/lab-kinds.ts';
import { buildAClusterCheck, expectWorkbenchInView, LAPTOP, layoutCheck } from './support/lab-layout.ts';
import { findLayoutFlaws } from './support/layout.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { goToNextStep } from './support/task-pane.ts';
import { test } from './support/test.ts';
import { changeLanguage } from './support/workbench.ts';

const LABS = { de: await loadLabs('de'), en: await loadLabs('en') };

test.use({ viewport: LAPTOP, reducedMotion: 'reduce' });

async function helpUntil(page: Page, offer: RegExp): Promise<void> {
  const help = page.locator('.guide-help');
  if (/Stelle zeigen/.test(await help.innerText())) await help.click();
  await expect(help).toHaveText(offer);
  await help.click();
}

const switchTo = (page: Page, mode: string) => page.locator('.input-mode').getByText(mode).click();

test('the layout check reports a clipped name and overlapping controls', async ({ page }) => {
  await page.goto('about:blank');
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

// German has the longer texts, and Click mode leaves the guide less room.
test('help leads to the result of "Build a cluster"; each step fits a laptop, and the fullest also a phone', async ({
  page,
}) => {
  const complaints = collectPageErrors(page);
  const { steps } = await loadExercise(BUILD_A_CLUSTER_ID, 'de');
  const fullestTask = largest(steps, (step) => linesOf(openingTexts({ ...step, prediction: undefined })));
  const fullestPrediction = largest(steps, (step) => (step.prediction ? linesOf(openingTexts(step)) : 0));
  const fullestResult = largest(steps, ({ done, goals }) =>
    linesOf([done, ...goals.map(({ text }) => text)]),
  );
  const expectModeFits = buildAClusterCheck(page);
  const expectFits = async (state: string, isFullest: boolean) => {
    if (!isFullest) return expectModeFits(state, [LAPTOP]);
    for (const mode of ['Tippen', 'Klicken']) {
      await switchTo(page, mode);
      await expectModeFits(`${state}, ${mode}`);
    }
  };
  await page.goto('/first-hour/');
  await expect(page.locator('astro-island:not([ssr]) .lab-where')).toBeVisible();
  for (const step of steps) {
    await expect(page.locator('.guide h2')).toHaveText(step.title);
    if (step.prediction) {
      await expectFits(`${step.id} prediction`, step === fullestPrediction);
      await page.locator('.lab-predict input').first().check();
      await page.keyboard.press('Enter');
    }
    await expect(page.locator('.guide-goals > li')).toHaveCount(step.goals.length);
    await expectFits(`${step.id} task`, step === fullestTask);
    await helpUntil(page, /für mich erledigen/);
    if (step.id === 'plug') await expect(page.locator('[data-pane=timeline]')).toBeInViewport();
    for (const { id } of step.questions) {
      // The question may be there before the help has finished, and a change of mode would stop the help.
      await expect(page.locator('.guide-help')).toHaveText(/Antwort zeigen/);
      await expect(page.locator('form.question')).toBeVisible();
      await expectModeFits(`${step.id} question ${id}`);
      await helpUntil(page, /Antwort zeigen/);
      const name = await page.locator('.lab-answered .answer-text').innerText();
      await page.getByRole('radio', { name }).check();
      await page.getByRole('radio', { name }).press('Enter');
    }
    await expect(page.locator('.lab-next')).toBeFocused();
    await expectFits(`${step.id} result`, step === fullestResult);
    if (step.id === 'lose') {
      await page.locator('.guide-steps > button').press('Enter');
      await expectNoViolations(page, {
        within: '[data-pane=guide]',
        state: 'a result and the menu of steps',
      });
      await page.keyboard.press('Escape');
    }
    await goToNextStep(page);
  }
  const figures = page.locator('.tour-figure');
  await expect(figures).toHaveText([/^[2-5]\smin/, /\d\s(s|min)/]);
  const measured = await figures.allInnerTexts();
  await expect(page.locator('.tour-end')).toContainText('Ihre Ausfallzeit');
  await expect(page.getByRole('link', { name: 'Den Kurzkurs beginnen' })).toHaveAttribute(
    'href',
    '/clustering/what-a-cluster-is/',
  );
  await expect(page.locator('.guide-actions :is(a, button)')).toHaveCount(1);
  await expect(page.locator('.guide-text a')).toHaveAttribute('href', '/how-to/build-cluster/');
  await expectModeFits('the end');
  await expectNoViolations(page, { within: '[data-pane=guide]', state: 'the end' });
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
  await changeLanguage(page, 'English');
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  await expect(figures, 'the result is kept').toHaveText(measured);
  expect(complaints).toEqual([]);
});

test('the HTML of every lab has its first step and its buttons, in both languages', () => {
  for (const { lang, root } of LANGUAGES)
    for (const { id, steps } of LABS[lang]) {
      const html = textAt(`${root}${labSlug(id)}/`);
      const heading = /class="guide-text"[^>]*>.*?<h2[^>]*>(.*?)<\/h2>/s.exec(html)?.[1];
      expect(heading, `${id} (${lang})`).toBe(
        steps[0].title.replaceAll('&', '&amp;').replaceAll('"', '&quot;'),
      );
      expect(/class="guide-actions"><button/.test(html), `the buttons of ${id} (${lang})`).toBe(true);
    }
});

test('every paper lab shows a figure or tool beside its question, on the first screen', async ({ page }) => {
  for (const { id } of LABS.de.filter(({ start }) => !start)) {
    await page.goto(`/${labSlug(id)}/`);
    const picture = page.locator('.lab-tool astro-island:not([ssr]) :is(.widget-stage, .live-stages)');
    await expect(picture, id).toBeInViewport({ ratio: 0.5 });
    await expect(page.locator('.question :is(input, select)').last(), id).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.lab-tool [data-phase="still"]'), `${id} hides its result`).toHaveCount(0);
  }
});

test('on a phone, a paper lab’s next question and hint appear above its row of buttons', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(`/en/${labSlug('L2.2')}/`);
  const lab = page.locator('astro-island:not([ssr]) .lab-paper');
  const gapBelow = async (selector: string): Promise<number> => {
    const [box, buttons] = await Promise.all(
      [selector, '.guide-actions'].map((one) => lab.locator(one).boundingBox()),
    );
    return buttons.y - box.y - box.height;
  };
  await lab.getByRole('textbox').fill('10.95');
  await page.keyboard.press('Enter');
  await expect(lab.getByRole('textbox')).toBeEmpty();
  await expect.poll(() => gapBelow('input')).toBeGreaterThanOrEqual(0);
  await lab.getByRole('button', { name: /^Help/ }).click();
  await expect.poll(() => gapBelow('.lab-hints li')).toBeGreaterThanOrEqual(0);
});

// German has the longer texts.
for (const [at, { lab, kinds }] of hardestOfEachKind(LABS.de).entries()) {
  test(`${lab.id} (${kinds.join(', ')}) fits the screen at its first step and breaks no rule`, async ({
    page,
  }) => {
    const errors = collectPageErrors(page);
    const expectFits = layoutCheck(page);
    await page.addInitScript(() => localStorage.setItem('quorate-input-mode', 'click'));
    await page.emulateMedia({ colorScheme: at % 2 === 0 ? 'light' : 'dark' });
    await page.goto(`/${labSlug(lab.id)}/`);
    await expect(page.locator('astro-island:not([ssr]) .guide h2')).toBeVisible();
    await expectFits(lab.id);
    if (lab.start) {
      await switchTo(page, 'Tippen');
      await expectFits(`${lab.id} in Type mode`);
      await expectWorkbenchInView(page, lab.id);
    }
    await expectNoViolations(page, { bothThemes: false });
    expect(errors).toEqual([]);
  });
}
