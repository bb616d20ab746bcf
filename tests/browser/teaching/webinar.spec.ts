import { expect, type Page } from '@playwright/test';
import { WEBINAR_SLIDES } from '#presenter/slides.ts';
import { slideLayout } from '../../release/support/slide-layout.ts';
import { expectNoViolations } from '../support/accessibility.ts';
import { currentSlide, openBothViews, openDeck } from '../support/deck.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { ORIGINAL_POINTS, pointsIn, TALK_POINTS } from '../support/talk-points.ts';
import { test } from '../support/test.ts';
import { tooSmall } from '../support/text-sizes.ts';

/** One slide of each layout. The demo's slide is scanned while it plays. */
const SCANNED = ['1', '3', 'part-cluster', '5', 'question-nines', '6', '9', '13', 'takeaways'].map(
  (name) => `slide-${name}`,
);

test('the webinar makes the points of the talk, and every slide and reveal is unclipped, legible and accessible', async ({
  page,
}) => {
  const complaints = collectPageErrors(page);
  const slide = currentSlide(page);
  const sheet = slide.locator('.slide-sheet');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.addInitScript(() => localStorage.setItem('quorate.presenter.address', 'example.org/course'));
  await openDeck(page, '/presenter/deck/?deck=webinar');
  for (const [index, id] of WEBINAR_SLIDES.entries()) {
    await expect(slide).toHaveId(id);
    await expect(slide.locator('astro-island[ssr]')).toHaveCount(0);
    const { title, text, reveals } = await slide.evaluate((shown) => ({
      title: shown.dataset.title,
      text: shown.querySelector<HTMLElement>('.slide-sheet').innerText,
      reveals: Math.max(
        shown.querySelectorAll('.slide-stage').length - 1,
        shown.querySelectorAll('[data-unrevealed], [data-hides-answer]').length,
      ),
    }));
    await expect(page.locator('.stage > [role=status]')).toHaveText(
      `Folie ${index + 1} von ${WEBINAR_SLIDES.length}: ${title}`,
    );
    const points = TALK_POINTS[id]?.de ?? [];
    expect(pointsIn(text, [...points, ...(ORIGINAL_POINTS[id]?.de ?? [])]), id).toEqual(points);
    await expect.poll(() => tooSmall(page, 1), id).toEqual([]);
    for (let left = reveals; left >= 0; left--) {
      await expect.poll(async () => (await page.evaluate(slideLayout, 'current')).problems, id).toEqual([]);
      if (left > 0) await page.keyboard.press('PageDown');
    }
    if (SCANNED.includes(id)) await expectNoViolations(page, { state: id });
    if (id === 'slide-decision')
      await expect(sheet.locator('figcaption')).toHaveText('example.org/course/tools/plan-a-cluster');
    if (id === 'slide-13') {
      await expect(sheet.getByRole('link').first()).toHaveAttribute('href', /pve-docs\/chapter-pvecm/);
      await expect(sheet.getByRole('link').last()).toHaveText('example.org/course/how-to/build-cluster');
    }
    await page.keyboard.press('Shift+ArrowRight');
  }
  await expect(sheet.getByRole('img', { name: /QR-Code/ })).toBeVisible();
  await expect(sheet.locator('figcaption')).toHaveText('example.org/course');
  await expect(sheet).toHaveCSS('transition-duration', /^0(\.001)?s$/);

  // A link to a former slide leads to its successor. Screen readers get only that slide, with its title first.
  await page.evaluate(() => location.assign('#slide-nines'));
  await expect(slide).toHaveId('slide-6');
  const outline = (await page.locator('.deck').ariaSnapshot()).split('\n');
  expect(outline.filter((line) => line.includes('[level=2]'))).toEqual([outline[1]]);
  expect(complaints).toEqual([]);
});

async function quorumFiguresLoaded(window: Page) {
  const request = await window.waitForRequest(/QuorumFigures.*js$/);
  await window.evaluate(`import('${request.url()}').then(() => {})`);
}

test('the clicker plays a figure in both windows, and Back, a reload and reduced motion jump', async ({
  context,
  page: speaker,
}) => {
  const audience = await context.newPage();
  const figures = [speaker, audience].map(quorumFiguresLoaded);
  await openDeck(speaker, '/en/presenter/webinar/?view=speaker#slide-quorum');
  await openDeck(audience, '/en/presenter/webinar/?view=audience#slide-quorum');
  const expectCaption = async (caption: RegExp) => {
    for (const window of [speaker, audience])
      await expect(
        currentSlide(window).locator('.slide-stage:has(.stage-picture:visible) .stage-caption'),
      ).toHaveText(caption);
  };
  const motionIn = (window: Page) => currentSlide(window).locator('.stage-motion');
  const setDateNow = (body: string) =>
    Promise.all([speaker, audience].map((window) => window.evaluate(`Date.now = () => ${body}; 0`)));
  const stopDate = () => setDateNow(String(Date.now()));
  const resumeDate = () => setDateNow('+new Date()');
  await Promise.all(figures);
  // The still has lost quorum. The motion begins before the cable is cut, and stays there while the date stands.
  await stopDate();
  await speaker.keyboard.press('PageDown');
  for (const window of [speaker, audience]) await expect(motionIn(window)).toContainText('has 2 of 2');
  await resumeDate();
  for (const window of [speaker, audience]) await expect(motionIn(window)).toHaveCount(0);
  await expectCaption(/^Quorum/);
  for (const window of [audience, speaker]) {
    await Promise.all([quorumFiguresLoaded(window), window.reload()]);
    await expectCaption(/^Quorum/);
    expect(await motionIn(window).count()).toBe(0);
  }
  await audience.emulateMedia({ reducedMotion: 'reduce' });
  await stopDate();
  await speaker.keyboard.press('PageDown');
  await expect(motionIn(speaker)).toBeAttached();
  await expectCaption(/^One vote is not enough/);
  expect(await motionIn(audience).count()).toBe(0);
  await speaker.keyboard.press('PageUp');
  expect(await motionIn(speaker).count()).toBe(0);
  await resumeDate();
  await speaker.keyboard.press('PageUp');
  await expectCaption(/^Failed node or broken cable/);
  await speaker.keyboard.press('PageUp');
  await expectCaption(/^Replication/);
});

test('the clicker steps through a widget in both windows, after a reload and backwards', async ({
  context,
  page: speaker,
}) => {
  const audience = await context.newPage();
  await openDeck(speaker, '/en/presenter/modules/?deck=M10&view=speaker#slide-ceph-write');
  await openDeck(audience, '/en/presenter/modules/?deck=M10&view=audience#slide-ceph-write');
  const stepWithKey = async (key: string, step: number) => {
    await speaker.keyboard.press(key);
    for (const window of [speaker, audience])
      await expect(currentSlide(window).locator('[aria-current=step]')).toHaveText(String(step));
  };
  await expect(currentSlide(speaker).locator('astro-island[ssr]')).toHaveCount(0);
  for (const step of [2, 3]) await stepWithKey('PageDown', step);
  for (const window of [audience, speaker]) {
    await window.reload();
    await expect(currentSlide(window).locator('[aria-current=step]')).toHaveText('3');
    await expect(window.locator('.stage')).toBeAttached();
  }
  for (const step of [4, 5]) await stepWithKey('ArrowRight', step);
  await speaker.keyboard.press('PageDown');
  await expect(currentSlide(audience)).toHaveId('slide-ceph-terms');
  for (const step of [5, 4]) await stepWithKey('PageUp', step);
});

test('a question is copied for a poll, played in both windows, and answered on a phone', async ({
  context,
  page: speaker,
}) => {
  const audience = await openBothViews(speaker, '/en/presenter/webinar/?deck=webinar#slide-question-quorum');
  await speaker.evaluate(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }));
  await speaker.evaluate('document.execCommand = () => false; 0');
  await speaker.getByRole('button', { name: 'Copy question for a poll' }).click();
  await expect(speaker.locator('.stage-bar textarea')).toHaveValue(/Who has quorum\?\nA: Only PMX1\nB: /);
  await expect(currentSlide(audience).locator('figcaption')).toContainText('/en/presenter/questions');
  await expect(currentSlide(audience).locator('[data-right]')).toHaveCount(0);
  const covers = audience.locator('.stage > .stage-code, dialog[open]');
  for (const key of ['q', 'o']) await audience.keyboard.press(key);
  await expect(covers).toHaveCount(2);
  await speaker.keyboard.press('PageDown');
  await expect(covers).toHaveCount(0);
  for (const window of [speaker, audience]) {
    await expect(currentSlide(window).locator('[data-right]')).toHaveText('A Only PMX1');
    await expect(currentSlide(window).getByText('That makes two of three votes')).toBeVisible();
  }

  const phone = await context.newPage();
  await phone.setViewportSize({ width: 320, height: 640 });
  await phone.goto('/en/presenter/questions/');
  const bet = phone.locator('.phone-question').first();
  await expect(bet.locator('summary')).toBeHidden();
  await bet.getByRole('radio').first().focus();
  for (const key of ['ArrowDown', 'Tab', 'Enter']) await phone.keyboard.press(key);
  await expect(bet.locator('details')).toContainText(/Not quite\.\s+Answer C/, { useInnerText: true });
  await bet.getByRole('radio', { name: /^C/ }).check();
  await expect(bet.getByText('That is right.')).toBeVisible();
  expect(await phone.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  await expectNoViolations(phone, { state: 'questions' });
  await phone.reload();
  await expect(bet.getByRole('radio', { name: /^C/ })).toBeChecked();
});
