import { expect, type Page } from '@playwright/test';
import { WEBINAR_SLIDES } from '../../../src/presenter/slides.ts';
import { slideLayout } from '../../release/support/slide-layout.ts';
import { expectNoViolations, LANGUAGES } from '../support/accessibility.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { ORIGINAL_POINTS, TALK_POINTS } from '../support/talk-points.ts';
import { test } from '../support/test.ts';
import { tooSmall } from '../support/text-sizes.ts';

const PATIENT = { timeout: 30_000 };

const current = (page: Page) => page.locator('.slide[data-place="current"]');

async function open(page: Page, address: string) {
  await page.goto(address);
  await expect(page.locator('.stage')).toBeAttached(PATIENT);
}

for (const { lang, root, colorScheme } of LANGUAGES) {
  test.describe(`the webinar (${lang})`, () => {
    const format = lang === 'de' ? '16:9' : '4:3';
    test.use({ colorScheme, viewport: { width: 1280, height: 720 } });

    test(`shows every slide and reveal unclipped${lang === 'de' ? ', legible' : ''} and accessible in ${format}`, async ({
      page,
    }) => {
      test.slow();
      const complaints = collectPageErrors(page);
      await open(page, `${root}presenter/webinar/?format=${format}`);
      for (const id of WEBINAR_SLIDES) {
        await expect(current(page)).toHaveId(id);
        await expect(current(page).locator('astro-island[ssr]')).toHaveCount(0, PATIENT);
        if (lang === 'de') await expect.poll(() => tooSmall(page, 1), id).toEqual([]);
        const parts = await current(page).locator('.slide-stage').count();
        const hidden = await current(page).locator('[data-unrevealed]').count();
        for (let left = Math.max(parts - 1, hidden); left >= 0; left--) {
          await expect.poll(async () => (await page.evaluate(slideLayout, 'current')).problems).toEqual([]);
          if (left > 0) await page.keyboard.press('PageDown');
        }
        // The languages have the same colours and open in different themes, so each theme is scanned once.
        if (id !== 'slide-12') await expectNoViolations(page, { state: id, bothThemes: false });
        await page.keyboard.press('Shift+ArrowRight');
      }
      expect(complaints).toEqual([]);
    });

    test('has every point of the talk, and leaves the original’s details to the notes', async ({ page }) => {
      const found = async (id: string, part: string, points: readonly string[]) => {
        await page.evaluate((anchor) => location.assign(`#${anchor}`), id);
        await expect(current(page)).toHaveId(id);
        await expect(current(page).locator(part)).toBeVisible();
        const shown = (await current(page).locator(part).innerText()).replace(/\s+/g, ' ');
        return points.filter((point) => shown.toLowerCase().includes(point.toLowerCase()));
      };
      await open(page, `${root}presenter/webinar/?view=solo`);
      for (const [id, { [lang]: points }] of Object.entries(TALK_POINTS))
        expect(await found(id, '.slide-sheet', points)).toEqual(points);
      for (const [id, { [lang]: points }] of Object.entries(ORIGINAL_POINTS)) {
        expect(await found(id, '.slide-sheet', points)).toEqual([]);
        expect(await found(id, '.slide-notes', points)).toEqual(points);
      }
      await open(page, `${root}presenter/deck/`);
      for (const [id, { [lang]: points }] of Object.entries(ORIGINAL_POINTS))
        expect(await found(id, '.slide-sheet', points)).toEqual(points);
      const links = ['constantin.glez.de', 'tadeubento.com'];
      expect(await found('slide-13', '.slide-sheet', [...links, 'chapter-pvecm'])).toEqual(links);
    });
  });
}

test('links and own decks that name a former slide show its successor', async ({ page }) => {
  await open(page, '/en/presenter/webinar/#slide-nines');
  await expect(current(page)).toHaveId('slide-6');
  await page.evaluate(() => location.assign('#slide-l7-3'));
  await expect(current(page)).toHaveId('slide-third-vote');

  const ids = ['slide-dual-node', 'slide-11', 'slide-split-brain', 'slide-ceph'];
  const slides = ids.map((id) => ({ kind: 'course', id, seconds: 60, reveal: false, notes: `On ${id}` }));
  const deck = JSON.stringify({ format: 'quorate-deck', version: 2, slides });
  await page.evaluate((text) => localStorage.setItem('quorate.presenter.deck', text), deck);
  await open(page, '/en/presenter/modules/?deck=own&view=solo');
  const titles = [/ZFS dual node/, /ZFS dual node/, /broken cable/, /Ceph/];
  for (const [at, id] of ids.entries()) {
    await expect(current(page).locator('h2')).toHaveText(titles[at]);
    await expect(current(page).locator('.slide-notes')).toHaveText(`On ${id}`);
    await page.keyboard.press('Shift+ArrowRight');
  }
  await page.goto('/en/presenter/builder/');
  await expect(page.locator('.builder-open', { hasText: 'two servers, two pools' })).toHaveCount(2);
  await expect(page.locator('.builder-library label', { hasText: 'two servers, two pools' })).toHaveCount(1);
});

test('the chooser offers the webinar first, and it ends with the public address', async ({ page }) => {
  await page.goto('/en/presenter/');
  await expect(page.locator('astro-island:has(.prep)')).not.toHaveAttribute('ssr');
  await expect(page.locator('.prep option').first()).toHaveText('Webinar (35:00 min)');
  await expect(page.locator('.prep-go a').first()).toHaveAttribute('href', /presenter\/webinar\//);
  await page.getByLabel('Public address').fill('https://example.org/course/');
  await open(page, '/en/presenter/deck/?deck=webinar&view=solo#slide-takeaways');
  await expect(page.locator('.stage-clocks')).toContainText('of 35:00');
  await expect(current(page).getByRole('img', { name: /QR code/ })).toBeVisible();
  await expect(current(page).locator('figcaption')).toHaveText('example.org/course/en');
  await page.evaluate(() => location.assign('#slide-13'));
  const links = current(page).locator('.slide-sheet').getByRole('link');
  await expect(links.first()).toHaveAttribute('href', /pve-docs\/chapter-pvecm/);
  await expect(links.last()).toHaveText('example.org/course/en/how-to/build-cluster');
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
  await open(speaker, '/en/presenter/webinar/?view=speaker#slide-quorum');
  await open(audience, '/en/presenter/webinar/?view=audience#slide-quorum');
  const expectCaption = async (caption: RegExp) => {
    for (const window of [speaker, audience])
      await expect(
        current(window).locator('.slide-stage:has(.stage-picture:visible) .stage-caption'),
      ).toHaveText(caption);
  };
  const motionIn = (window: Page) => current(window).locator('.stage-motion');
  await Promise.all(figures);
  const now = Date.now();
  // The still has lost quorum. The motion begins before the cable is cut, and stays there while the date stands.
  for (const window of [speaker, audience]) await window.evaluate(`Date.now = () => ${now}; 0`);
  await speaker.keyboard.press('PageDown');
  for (const window of [speaker, audience]) await expect(motionIn(window)).toContainText('has 2 of 2');
  for (const window of [speaker, audience]) await window.evaluate('Date.now = () => +new Date(); 0');
  for (const window of [speaker, audience]) await expect(motionIn(window)).toHaveCount(0, PATIENT);
  await expectCaption(/^Quorum/);
  for (const window of [audience, speaker]) {
    await Promise.all([quorumFiguresLoaded(window), window.reload()]);
    await expectCaption(/^Quorum/);
    expect(await motionIn(window).count()).toBe(0);
  }
  await audience.emulateMedia({ reducedMotion: 'reduce' });
  await speaker.keyboard.press('PageDown');
  await expect(motionIn(speaker)).toBeAttached();
  await expectCaption(/^One of two/);
  expect(await motionIn(audience).count()).toBe(0);
  await speaker.keyboard.press('PageUp');
  expect(await motionIn(speaker).count()).toBe(0);
  await speaker.keyboard.press('PageUp');
  await expectCaption(/^Failure or broken cable/);
  await speaker.keyboard.press('PageUp');
  await expectCaption(/^Replication/);
});

test('the clicker steps through a widget in both windows, after a reload and backwards', async ({
  context,
  page: speaker,
}) => {
  const audience = await context.newPage();
  await open(speaker, '/en/presenter/modules/?deck=M10&view=speaker#slide-ceph-write');
  await open(audience, '/en/presenter/modules/?deck=M10&view=audience#slide-ceph-write');
  const press = async (key: string, step: number) => {
    await speaker.keyboard.press(key);
    for (const window of [speaker, audience])
      await expect(current(window).locator('[aria-current=step]')).toHaveText(String(step), PATIENT);
  };
  await expect(current(speaker).locator('astro-island[ssr]')).toHaveCount(0, PATIENT);
  for (const step of [2, 3]) await press('PageDown', step);
  for (const window of [audience, speaker]) {
    await window.reload();
    await expect(current(window).locator('[aria-current=step]')).toHaveText('3', PATIENT);
    await expect(window.locator('.stage')).toBeAttached();
  }
  for (const step of [4, 5]) await press('ArrowRight', step);
  await speaker.keyboard.press('PageDown');
  await expect(current(audience)).toHaveId('slide-ceph-terms');
  for (const step of [5, 4]) await press('PageUp', step);
});
