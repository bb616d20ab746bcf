/** The live figures in their lessons. What each frame shows is tested in `tests/unit/widgets/figures/`. */
import { expect, type Locator, type Page } from '@playwright/test';
import { figureComponents } from '../../src/site/build/figure-components.ts';
import { lessonSlugs, readPage } from '../../tools/content/lesson-page.ts';
import { recordAnnouncements } from './support/announcements.ts';
import { test } from './support/test.ts';
import { textSizesIn } from './support/text-sizes.ts';
import { tabTo } from './support/widgets.ts';

const QUORUM = '/en/clustering/quorum/';
const PLAYING = { timeout: 15_000 };

async function reach(figure: Locator): Promise<Locator> {
  await figure.locator('.live-stages').evaluate((stages) => stages.scrollIntoView({ block: 'center' }));
  await expect(figure.locator('.live-card > astro-island:not([ssr])')).toHaveCount(1);
  return figure;
}

async function openFigure(page: Page, view: string): Promise<Locator> {
  await page.goto(QUORUM);
  return reach(page.locator(`#figure-quorum-${view}`));
}

/** Whether the picture changes within half a second. */
function isMoving(figure: Locator): Promise<boolean> {
  return figure.locator('.live-stages').evaluate(async (stages) => {
    const before = stages.innerHTML;
    await new Promise((resolve) => setTimeout(resolve, 500));
    return stages.innerHTML !== before;
  });
}

test('a reader causes a split-brain by keyboard, and hears each press, step and new handle', async ({
  page,
}) => {
  const said = await recordAnnouncements(page);
  const figure = await openFigure(page, 'silence');
  const status = figure.getByRole('status');
  await expect(figure).toHaveRole('figure');
  await expect(figure.getByRole('img')).toHaveAccessibleName(/Two servers are joined by a cable/);
  await expect(status).toBeEmpty();
  await expect.poll(() => isMoving(figure)).toBe(true);
  await tabTo(page, figure.getByRole('button', { name: 'Cut the cable' }));
  await page.keyboard.press('Enter');
  await expect
    .poll(() => said.join(), PLAYING)
    .toMatch(/Done: Cut the cable.*PMX2 hears nothing.*Next: Start the shop on PMX2/);
  await expect(figure.getByRole('button', { name: 'Start the shop on PMX2' })).toBeFocused();
  await page.keyboard.press('Space');
  await expect.poll(() => said.join(), PLAYING).toContain('Split-brain');
  expect(await isMoving(figure)).toBe(false);
  await figure.getByRole('button', { name: 'Again' }).press('Enter');
  await expect(figure.getByRole('button', { name: 'Cut the cable' })).toBeVisible();
  await expect(figure.getByText(/^Before: Split-brain/)).toBeVisible();
  for (const name of ['Pause', 'Play']) await figure.getByRole('button', { name }).click();
  await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
  await expect.poll(() => isMoving(figure)).toBe(false);
});

test('a slider answers to the keyboard, and its figure announces the result', async ({ page }) => {
  await page.goto('/en/availability/formula/');
  const figure = await reach(page.locator('#figure-availability-offers'));
  const repair = figure.getByRole('slider', { name: /^MTTR/ });
  await repair.press('ArrowLeft');
  await expect(repair).toHaveAttribute('aria-valuetext', /^4\sh$/);
  await expect(figure.getByRole('status')).toContainText(/1\sh\s20\smin/);
  await figure.getByRole('button', { name: 'Again' }).click();
  await expect(repair).toHaveAttribute('aria-valuetext', /^8\sh$/);
});

test('with reduced motion, the reader steps through fencing', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'three-nodes');
  const [status, step] = [figure.getByRole('status'), figure.getByRole('radio', { checked: true })];
  await figure.getByRole('button', { name: 'Cut the cable' }).click();
  await expect(status).toContainText('PMX1 has lost quorum');
  expect(await isMoving(figure)).toBe(false);
  await step.press('ArrowRight');
  await expect(status).toContainText('PMX1 has reset itself');
  await step.press('ArrowRight');
  await expect(status).toContainText('PMX2 starts the shop');
  await step.press('ArrowLeft');
  await expect(status).toContainText('PMX1 has reset itself');
});

test('"Copy link" copies the address of a figure', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const said = await recordAnnouncements(page);
  const figure = await openFigure(page, 'two-nodes');
  await figure.getByRole('button', { name: 'Copy link' }).click();
  await expect.poll(() => said.join()).toContain('Link copied');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
    `${page.url()}#figure-quorum-two-nodes`,
  );
});

test('"More controls" loads the whole widget in the figure’s place, and so does a link to the widget', async ({
  page,
}) => {
  const figure = await openFigure(page, 'three-nodes');
  const [picture, widget] = [figure.locator('.live-stages'), page.locator('#votes-majority')];
  const island = page.locator('astro-island:has(#votes-majority)');
  await expect(island).toHaveAttribute('ssr', '');
  await figure.locator('.live-more > summary').press('Enter');
  await expect(picture).toBeHidden();
  await expect(widget).toBeInViewport();
  await expect(island).not.toHaveAttribute('ssr', /.*/);
  await figure.getByText('Back to the figure').click();
  await expect(picture).toBeInViewport();
  await page.goto('about:blank');
  await page.goto(`${QUORUM}#?votes-majority=votes:1-1-1-1-1`);
  await expect(widget).toBeInViewport();
  await expect(widget).toContainText('PMX5');
});

test('a press before the figure has loaded is replayed', async ({ page, network }) => {
  const release = await network.hold('**/QuorumFigures.*.js');
  await page.goto(QUORUM, { waitUntil: 'commit' });
  const figure = page.locator('#figure-quorum-silence');
  await figure.getByRole('button', { name: 'Cut the cable' }).click();
  release();
  await expect(figure.locator('.live-result')).toContainText('PMX2 hears nothing');
  await expect(page.locator('html')).not.toHaveAttribute('data-starting');
});

for (const [name, javaScriptEnabled, media] of [
  ['without scripts', false, 'screen'],
  ['in print', true, 'print'],
] as const) {
  test.describe(name, () => {
    test.use({ javaScriptEnabled });

    test('a figure shows the frames that make its point, and no handle', async ({ page }) => {
      await page.goto(QUORUM);
      await page.emulateMedia({ media });
      const figure = page.locator('#figure-quorum-silence');
      await expect(figure.locator('.cast:visible')).toHaveCount(2);
      await expect(figure.locator('p:visible')).toHaveText([/^PMX2 hears nothing/, /^Split-brain/]);
      await expect(figure.getByRole('button')).toHaveCount(0);
    });
  });
}

/** Runs in the page: lists the words of a picture that are cut, or that other words or a handle cover. */
function illegibleWords(stage: Element): string[] {
  const opacityOf = (part: Element | null): number =>
    part && part !== stage ? Number(part.getAttribute('opacity') ?? 1) * opacityOf(part.parentElement) : 1;
  const bounds = stage.getBoundingClientRect();
  const parts = [...stage.querySelectorAll('text, .live-handle > *')]
    .filter((part) => (part.textContent || part.matches('svg')) && opacityOf(part) > 0.5)
    .map((part) => ({
      name: part.textContent || 'a handle',
      box: part.getBoundingClientRect(),
      isHandle: part.matches('.live-handle > *'),
    }));
  const overlap = (a: DOMRect, b: DOMRect) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 6;
  return parts.flatMap(({ name, box }, at) => [
    ...(box.left < bounds.left - 1 || box.right > bounds.right + 1 ? [`${name} is cut`] : []),
    ...parts
      .slice(at + 1)
      // A bit that can be flipped is covered by a handle with the same digit.
      .filter((other) => !(other.isHandle && /^[01]$/.test(name) && other.name === name))
      .flatMap((other) => (overlap(box, other.box) ? `${name} and ${other.name} overlap` : [])),
  ]);
}

for (const [root, width, height] of [
  ['/', 390, 844],
  ['/en/', 1366, 768],
] as const) {
  test(`the first lesson opens with a figure on the first screen (${root} at ${width} px)`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`${root}clustering/what-a-cluster-is/`);
    const stage = page.locator('#figure-cluster-one-server .live-stage:visible');
    await expect(stage.getByRole('button', { name: /PMX1/ })).toBeInViewport({ ratio: 1 });
    await expect(stage).toBeInViewport({ ratio: 0.99 });
  });
}

const LIVE_COMPONENTS = [...figureComponents().keys()];
const LESSONS = lessonSlugs().filter((slug) =>
  LIVE_COMPONENTS.some((name) => readPage('en', slug).source.includes(`\n<${name} `)),
);
const MOST_CLICKS = 12;

for (const [root, width] of [
  ['/', 320],
  ['/en/', 1366],
] as const) {
  test.describe(`${root} at ${width} px`, () => {
    test.use({ viewport: { width, height: 768 }, reducedMotion: 'reduce' });

    for (const slug of LESSONS) {
      test(`the figures of ${slug} stay legible and keep their height while the reader operates them`, async ({
        page,
      }) => {
        await page.goto(`${root}${slug}/`);
        await expect(page.locator('.live-figure')).not.toHaveCount(0);
        for (const figure of await page.locator('.live-figure:has(.live-player)').all()) {
          const stage = (await reach(figure)).locator('.live-stage:visible');
          const [step, handles] = [
            figure.locator('.live-steps > :checked + input'),
            stage.locator('.live-handle'),
          ];
          const sliders = stage.getByRole('slider');
          const heights = new Set();
          for (let clicks = 0; clicks < MOST_CLICKS; clicks++) {
            heights.add(await figure.evaluate((element) => element.clientHeight));
            expect(await stage.evaluate(illegibleWords)).toEqual([]);
            expect((await textSizesIn(stage))[0].px).toBeGreaterThanOrEqual(13);
            const count = await handles.count();
            const canStep = (await step.count()) > 0;
            if (count > 0 && (!canStep || clicks % 4 === 3)) await handles.nth(clicks % count).click();
            else if (canStep) await step.click();
            else if (clicks < (await sliders.count())) await sliders.nth(clicks).press('End');
            else break;
          }
          expect(heights.size, await figure.getAttribute('id')).toBe(1);
        }
      });
    }
  });
}
