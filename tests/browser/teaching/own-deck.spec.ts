/** A presenter edits a custom deck, records a demo for it, and presents it on an intranet address without TLS. */
import { expect } from '@playwright/test';
import { packFile } from '#course/files/packed.ts';
import { INTRANET_HOST } from '#tools/browser/chromium.ts';
import { SHARED_DRILL } from '../../unit/course/exercise/shared-files.ts';
import { MARKUP, PICTURE, SHORT_DECK } from '../../unit/presenter/short-deck.ts';
import { expectNoSidewaysScroll, expectNoViolations } from '../support/accessibility.ts';
import { button } from '../support/buttons.ts';
import { currentSlide, OWN_DECK, openBothViews, saveDeck } from '../support/deck.ts';
import { expectStep, finishStep, shopPicture, takeOver } from '../support/demo.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { test } from '../support/test.ts';
import { agreeToDiscard, chooseInMenu, expectPictureReady } from '../support/workbench.ts';

test('the builder shows a reworded point on its slide, and warns if it is too long', async ({ page }) => {
  await page.goto('/en/presenter/builder/');
  await page.locator('astro-island:not([ssr]) .builder-empty > button').first().click();
  await page.locator('.builder-open', { hasText: 'Live migration' }).click();
  const preview = page.locator('.builder-preview');
  await page.getByLabel('Point 2', { exact: true }).fill('Far too much text. '.repeat(100));
  await expect(preview).toContainText('This slide is too full');
  await page.getByLabel('Point 2', { exact: true }).fill('Our own words');
  await expect(preview.locator('.stage-caption').nth(1)).toContainText('Our own words');
  await expect(preview).not.toContainText('too full');
});

test('the builder fits a text to its slide, takes images, and is accessible on any screen', async ({
  page,
  context,
}) => {
  const complaints = collectPageErrors(page);
  const edit = (title: string) => page.locator('.builder-open', { hasText: title }).click();
  await saveDeck(context, SHORT_DECK);
  await page.goto('/en/presenter/builder/');
  await page.locator('astro-island:not([ssr]) .builder-part > summary').first().click();
  await expect(page.locator('.builder-library .thumb .slide-sheet').first()).toBeVisible();
  await page.getByLabel('Move up: Welcome').press('Enter');
  await expect(page.locator('.builder-open').first()).toContainText('Welcome');
  await expect(page.getByLabel('Move up: Welcome')).toBeFocused();

  await edit('Welcome');
  const body = page.getByLabel('Text', { exact: true });
  const preview = page.locator('.builder-preview');
  await expect(preview).toContainText('Slides load no images from an address');
  await body.fill('Far too much text. '.repeat(200));
  await expect(preview).toContainText('This slide is too full');
  await body.fill(Array.from({ length: 16 }, (_, at) => `- Agenda item ${at + 1}`).join('\n'));
  await expect(preview.locator('.own-body')).toHaveAttribute('data-columns', '2');
  await expect(preview).not.toContainText('This slide is too full');
  const svg = (name: string, buffer: Buffer) => ({ name, mimeType: 'image/svg+xml', buffer });
  const rack = Buffer.from(PICTURE.replaceAll('40', '50'));
  await page
    .locator('.builder-panel [type=file]')
    .setInputFiles([
      svg('Rack.svg', rack),
      svg('Copy.svg', rack),
      svg('Old.svg', Buffer.from(PICTURE.replace('<rect', '<title>Büro</title><rect'), 'latin1')),
      svg('Cut.svg', rack.subarray(0, 30)),
    ]);
  const results = page.locator('.builder-messages > p');
  await expect(results).toHaveText([/has been added/, /already on the slide/, /save it as UTF-8/, /damaged/]);
  await expect(results.last()).toBeInViewport();
  await page.getByLabel('Description of “rack”').fill('Two servers');
  await expect(preview.getByAltText('Two servers')).toBeVisible();
  await expectNoViolations(page, { state: 'text' });

  await page.setViewportSize({ width: 320, height: 640 });
  for (const title of ['Your turn', 'Live demo']) {
    await edit(title);
    await expect(
      page
        .locator('.builder-panel')
        .getByText(/Only this computer can open|Large terminal/)
        .first(),
    ).toBeAttached();
    await expectNoSidewaysScroll(page);
    await expectNoViolations(page, { within: '.builder-panel', state: title, bothThemes: false });
  }
  await page.locator('.builder-tabs').getByText('Quiz questions').click();
  await page.locator('.builder-questions input:not(:checked)').first().click();
  await expect(page.locator('.builder-summary')).toContainText('9 slides');
  expect(complaints).toEqual([]);
});

test('a run in the sandbox becomes a demo slide, which passes the pre-flight check', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto('/en/sandbox/');
  await expectPictureReady(page);
  const terminal = page.locator('[data-pane="terminal"]');
  await terminal.getByRole('textbox').fill('pvecm status');
  await page.keyboard.press('Enter');
  await expect(terminal).toContainText('Total votes');
  await chooseInMenu(page, 'Add to my deck as a demo');
  await page.getByLabel('Highlighted line').selectOption('Transport: knet');
  await expectNoViolations(page, { within: '.builder-panel', bothThemes: false });

  await page.locator('.builder-summary').getByRole('link', { name: 'Present' }).click();
  await button(page, 'Check your demos').click();
  await expect(page.getByText('Every step ends as recorded.')).toBeVisible();
});

test('a custom deck with each kind of slide is presented with a clicker on plain http', async ({
  page: speaker,
  context,
  baseURL,
}) => {
  await saveDeck(context, SHORT_DECK);
  await context.addInitScript(() => localStorage.setItem('quorate.presenter.address', 'example.org/course'));
  const requested: string[] = [];
  await context.route(/example\.org/, (route) => {
    requested.push(route.request().url());
    return route.abort();
  });
  const site = baseURL?.replace(/localhost|127\.0\.0\.1/, INTRANET_HOST);
  const audience = await openBothViews(speaker, `${site}/en/${OWN_DECK}`);
  const complaints = collectPageErrors(audience);
  const slide = currentSlide(audience);
  const next = () => speaker.keyboard.press('PageDown');
  expect(await audience.evaluate(() => isSecureContext)).toBe(false);
  await expect(slide.locator('h2')).toHaveText('Our cluster');

  await next();
  await expect(slide.locator('li code')).toHaveText('pvecm status');
  await expect(slide.locator('li li strong')).toHaveText('each');
  await expect(slide.getByAltText('Two switches')).toBeInViewport({ ratio: 0.99 });
  await expect(slide.getByText(MARKUP)).toBeHidden();
  await next();
  await expect(slide.getByText(MARKUP)).toBeVisible();
  await expect(slide.locator('.slide-logo')).toBeInViewport({ ratio: 1 });

  await next();
  await expect(currentSlide(speaker).locator('.slide-notes')).toHaveText('My own notes');
  await expect(slide.locator('.slide-foot')).toContainText('3 / 8');
  await expect(audience).toHaveURL(/#slide-6/);

  await next();
  for (const window of [speaker, audience]) await expectStep(window, 'step-0', 'ready');
  await expect(slide.locator('.demo-caption')).toHaveText(MARKUP);
  await expect(slide.locator('.slide-logo')).toBeInViewport({ ratio: 1 });
  await finishStep(speaker, 'PageDown');
  await expect(slide.locator('.demo-result')).toHaveText('Corosync uses knet.');
  await expect(slide.locator('.term-log > div', { hasText: /Transport:\s+knet/ })).toBeInViewport();
  await expect(button(audience, 'Cut power: PMX1')).toHaveCount(0);
  await expect(speaker.locator('.slide-demo-next')).toContainText('Pull the plug');
  await takeOver(speaker);
  await button(speaker, 'Cut power: PMX1').click();
  await expect(slide.locator('[data-node=PMX1]')).toHaveAttribute('data-power', 'off');
  await speaker.keyboard.press('F8');
  await agreeToDiscard(speaker);
  await expect(slide.locator('[data-node=PMX1]')).toHaveAttribute('data-power', 'on');
  await finishStep(speaker, 'PageDown');
  await expectStep(speaker, 'step-1', 'done');
  await expect(slide.locator('[data-node=PMX2]')).toHaveAttribute('data-power', 'off');
  await button(speaker, 'Copy link for the audience').click();
  const notepad = await context.newPage();
  await notepad.setContent('<input>');
  await notepad.locator('input').press('ControlOrMeta+v');
  await expect(notepad.locator('input')).toHaveValue(/^https:\/\/example\.org\/course\/en\/sandbox\/#.*run:/);

  await next();
  await expect(slide.locator('.own-question')).toBeVisible();
  await expect(slide.locator('.own-answer')).toBeHidden();
  await next();
  await expect(slide.locator('.own-answer')).toBeInViewport({ ratio: 1 });
  await expectNoViolations(speaker, { bothThemes: false });

  await next();
  await expect(slide.getByRole('img', { name: /^QR code/ })).toBeInViewport({ ratio: 0.99 });
  await expect(slide.locator('.own-address a')).toHaveAttribute(
    'href',
    `https://example.org/course/en/exercise/#exercise?exercise=file:${packFile(SHARED_DRILL)}`,
  );

  await next();
  for (const window of [speaker, audience]) await expectStep(window, 'look-around', 'ready');
  await expect(speaker.locator('.demo-jump')).toContainText('1 / 2');
  await expect(shopPicture(audience)).toBeHidden();
  await expect(slide.locator('.term-log')).toBeVisible();
  await finishStep(speaker, 'PageDown');
  await expectStep(speaker, 'look-around', 'done');
  await next();
  await expectStep(speaker, 'alone', 'ready');
  await finishStep(speaker, 'PageDown');
  await expectStep(audience, 'alone', 'done');
  await expect(shopPicture(audience)).toBeVisible();
  await next();
  await expect(slide).toHaveId('slide-takeaways');
  expect(await audience.title()).not.toBe('1');
  expect([requested, complaints]).toEqual([[], []]);
});
