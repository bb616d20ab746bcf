/** The player of the live figures. What each frame shows is tested in `tests/unit/widgets/figures/`. */
import { expect, type Locator, type Page } from '@playwright/test';
import { recordAnnouncements } from './support/announcements.ts';
import { press } from './support/buttons.ts';
import { test } from './support/test.ts';
import { tabTo } from './support/widgets.ts';

const QUORUM = '/en/clustering/quorum/';

async function reach(figure: Locator): Promise<Locator> {
  await figure.locator('.live-stages').evaluate((stages) => stages.scrollIntoView({ block: 'center' }));
  await expect(figure.locator('.live-card > astro-island:not([ssr])')).toHaveCount(1);
  return figure;
}

async function openFigure(page: Page, view: string): Promise<Locator> {
  await page.goto(QUORUM);
  return reach(page.locator(`#figure-quorum-${view}`));
}

/** Whether the picture changes within 30 frames. */
function isMoving(figure: Locator): Promise<boolean> {
  return figure.locator('.live-stages').evaluate(async (stages) => {
    const before = stages.innerHTML;
    for (let frame = 0; frame < 30; frame++) await new Promise(requestAnimationFrame);
    return stages.innerHTML !== before;
  });
}

test('a figure plays while it is in view, and the reader hears each press, step and new handle', async ({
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
    .poll(() => said.join())
    .toMatch(/Done: Cut the cable.*PMX2 hears nothing.*Next: Start the shop on PMX2/);
  await expect(figure.getByRole('button', { name: 'Start the shop on PMX2' })).toBeFocused();
  await press(figure, 'Again');
  await expect(figure.getByRole('button', { name: 'Cut the cable' })).toBeVisible();
  for (const name of ['Pause', 'Play']) await figure.getByRole('button', { name }).click();
  await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
  await expect.poll(() => isMoving(figure)).toBe(false);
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

test('the first lesson opens with a figure on the first screen', async ({ page }) => {
  await page.goto('/clustering/what-a-cluster-is/');
  const stage = page.locator('#figure-cluster-one-server .live-stage:visible');
  for (const viewport of [
    { width: 1366, height: 768 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(viewport);
    await expect(stage.getByRole('button', { name: /PMX1/ })).toBeInViewport({ ratio: 1 });
    await expect(stage).toBeInViewport({ ratio: 0.99 });
  }
});
