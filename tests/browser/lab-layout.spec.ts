/** The layout of the first hour, the labs and the dock. Each state is reached once and measured at both sizes. */
import { expect, type Page } from '@playwright/test';
import { FIRST_HOUR_ID, labSlug } from '../../src/site/exercises/catalog.ts';
import { loadExercise } from '../../src/site/exercises/index.ts';
import { expectNoViolations, LANGUAGES } from './support/accessibility.ts';
import { goToNextStep } from './support/guide.ts';
import { expectWorkbenchInView, firstHourCheck, LAPTOP, layoutCheck } from './support/lab-layout.ts';
import { expectNothingClipped, findLayoutFlaws } from './support/layout.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { LABS, scannedRootOf } from './support/pages.ts';
import { test } from './support/test.ts';

const PATIENT = { timeout: 60_000 };
const MODES = ['Klicken', 'Tippen'];

test.use({ viewport: LAPTOP, reducedMotion: 'reduce' });

async function helpUntil(page: Page, offer: RegExp): Promise<void> {
  const help = page.locator('.guide-help');
  if (/Stelle zeigen/.test(await help.innerText())) await help.click();
  await expect(help).toHaveText(offer, PATIENT);
  await help.click();
}

const chooseMode = (page: Page, mode: 'click' | 'type') =>
  page.addInitScript((value) => localStorage.setItem('quorate-input-mode', value), mode);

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

// `first-hour.spec.ts` checks the English pages on its way.
test('first-hour fits the screen in German, at each step and its result and in both modes', async ({
  page,
}) => {
  test.setTimeout(600_000);
  const complaints = collectPageErrors(page);
  const { steps } = await loadExercise(FIRST_HOUR_ID, 'de');
  const expectModeFits = firstHourCheck(page);
  let stepIndex = 0;
  // The mode that is checked last stays chosen, so help is given in each mode in turn.
  const expectFits = async (state: string) => {
    for (const mode of stepIndex % 2 === 0 ? MODES.toReversed() : MODES) {
      await page.locator('.input-mode').getByText(mode).click();
      await expectModeFits(`${state}, ${mode}`);
    }
  };
  await chooseMode(page, 'click');
  await page.goto('/first-hour/');
  await expect(page.locator('astro-island:not([ssr]) .lab-where')).toBeVisible(PATIENT);
  for (const step of steps) {
    await expect(page.locator('.guide h2')).toHaveText(step.title);
    if (step.prediction) {
      await expectFits(`${step.id} prediction`);
      await page.locator('.lab-predict input').first().check();
      await page.keyboard.press('Enter');
    }
    await expect(page.locator('.guide-goals > li')).toHaveCount(step.goals.length);
    await expectFits(`${step.id} task`);
    await helpUntil(page, /für mich erledigen/);
    for (const { id } of step.questions) {
      // The question may be there before the help has finished, and a change of mode would stop the help.
      await expect(page.locator('.guide-help')).toHaveText(/Antwort zeigen/, PATIENT);
      await expect(page.locator('form.question')).toBeVisible();
      await expectFits(`${step.id} question ${id}`);
      await helpUntil(page, /Antwort zeigen/);
      const name = await page.locator('.lab-answered .answer-text').innerText();
      await page.getByRole('radio', { name }).check();
      await page.getByRole('radio', { name }).press('Enter');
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
    stepIndex++;
  }
  await expect(page.locator('.tour-figure')).toHaveCount(2);
  await expect(page.locator('.guide-actions :is(a, button)')).toHaveCount(1);
  await expect(page.locator('.guide-text a')).toHaveAttribute('href', '/how-to/build-cluster/');
  await expectFits('the end');
  expect(complaints).toEqual([]);
});

/** Every lab must have its buttons where this one has them. */
const REFERENCE_LAB = 'LAB-01';

for (const { lang, root } of LANGUAGES) {
  const places = new Map<string, string>();
  const expectFirstStepFits = async (page: Page, id: string) => {
    await page.goto(`${root}${labSlug(id)}/`);
    await expect(page.locator('astro-island:not([ssr]) .guide h2'), id).toBeVisible(PATIENT);
    await layoutCheck(page, places)(id);
  };
  for (const { id } of LABS) {
    const isScanned = scannedRootOf(`${labSlug(id)}/`) === root;
    test(`${id} fits the screen at its first step${isScanned ? ' and breaks no rule' : ''} (${lang})`, async ({
      page,
    }) => {
      const errors = collectPageErrors(page);
      await chooseMode(page, lang === 'de' ? 'click' : 'type');
      if (places.size === 0 && id !== REFERENCE_LAB) await expectFirstStepFits(page, REFERENCE_LAB);
      await expectFirstStepFits(page, id);
      const { start, guided } = await loadExercise(id, lang);
      if (start && !guided) {
        if (lang === 'de') await page.locator('.input-mode').getByText('Tippen').click();
        await expectWorkbenchInView(page, id);
      }
      if (isScanned) await expectNoViolations(page, { bothThemes: false });
      expect(errors).toEqual([]);
    });
  }
}

for (const lesson of ['getting-started/arriving', 'clustering/what-a-cluster-is']) {
  test(`/${lesson}/ shows whole names in its dock`, async ({ page }) => {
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
