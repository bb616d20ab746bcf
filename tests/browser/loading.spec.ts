/** Tests what loads when, and the recovery from failed downloads. */
import { expect, type Page } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { openFully } from './support/quiet-network.ts';
import { test } from './support/test.ts';
import { chooseInMenu } from './support/workbench.ts';

test.use({ sharesContext: false });

const field = (page: Page) => page.locator('.term-entry input');
const log = (page: Page) => page.locator('.term-panel');
const noticeButton = (page: Page, name: string) =>
  page.locator('.download-notice').getByRole('button', { name });

/** Runs in the page: truncates the prepared World, as an interrupted download would. */
function cutPreparedWorld(): void {
  document.addEventListener('readystatechange', () => {
    const element = document.querySelector('script[data-prepared-start]');
    if (element) element.textContent = element.textContent.slice(0, 1000);
  });
}

async function enter(page: Page, line: string): Promise<void> {
  await expect(log(page)).toContainText('Debian GNU/Linux');
  await field(page).fill(line);
  await field(page).press('Enter');
}

test('a hidden picture is not redrawn, and catches up when it is shown', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/en/sandbox/');
  const panes = page.locator('.wb-pane-tabs');
  const node = page.locator('[data-node=PMX1]');
  await panes.getByRole('button', { name: 'Terminal' }).click();
  await enter(page, 'poweroff');
  await expect(page.locator('.term-state').first()).toHaveAttribute('data-tone', 'failed');
  await expect(node).toHaveAttribute('data-tone', 'healthy');
  await panes.getByRole('button', { name: 'Cluster' }).click();
  await expect(node).toHaveAttribute('data-power', 'off');
});

test('a lab gives the same run with its prepared World and with a damaged one', async ({ browser }) => {
  const linkOfStart = async (isDamaged: boolean) => {
    const page = await browser.newPage({ permissions: ['clipboard-read', 'clipboard-write'] });
    await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
    if (isDamaged) await page.addInitScript(cutPreparedWorld);
    await page.goto('/en/labs/lab-09/');
    await expect(page.locator('.guide h2')).toBeVisible();
    await chooseInMenu(page, 'Copy link');
    await expect(page.getByText('Link copied')).toBeVisible();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await page.close();
    return link;
  };
  // A link holds the fingerprint of the whole World.
  expect(await linkOfStart(true)).toBe(await linkOfStart(false));
});

test('without speculation rules, a lesson prefetches its lab when the reader comes to its link', async ({
  page,
}) => {
  await page.addInitScript(() => Object.assign(HTMLScriptElement, { supports: () => false }));
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(new URL(request.url()).pathname));
  await openFully(page, '/en/clustering/what-a-cluster-is/');
  expect(fetched).not.toContain('/en/labs/lab-01/');
  await page.locator('a[data-lab]').scrollIntoViewIfNeeded();
  await expect.poll(() => fetched).toContain('/en/labs/lab-01/');
  await expect.poll(() => fetched.some((path) => /task-pane-parts\..*\.en\.js$/.test(path))).toBe(true);
});

test('a lesson loads the styles of its folded terminal only when the section opens', async ({ page }) => {
  const rules = () =>
    page.evaluate(() =>
      [...document.styleSheets].flatMap(({ cssRules }) => [...cssRules].map(({ cssText }) => cssText)).join(),
    );
  const late = ['.pve-task', '.xterm-viewport', '.wb-pane-tabs'];
  await openFully(page, '/en/clustering/quorum/');
  const early = await rules();
  expect([...late, 'KaTeX_Main'].filter((name) => early.includes(name))).toEqual([]);
  await page.locator('details:has([data-terminal]) > summary').click();
  await expect(page.locator('[data-terminal]')).toHaveCSS('opacity', '1');
  const all = await rules();
  expect(late.filter((name) => all.includes(name))).toEqual(late);
});

test('a link to a lesson’s demo starts no figure above it, and the demo stays in place', async ({
  page,
  network,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const release = await network.hold('**/*.js');
  await page.goto('/live-demo/failure/#live-demo', { waitUntil: 'commit' });
  const demo = page.locator('#live-demo');
  await expect(demo).toBeInViewport({ ratio: 0.9 });
  const top = async () => (await demo.boundingBox())?.y ?? Number.NaN;
  const firstTop = await top();
  release();
  const figures = page.locator('.live-figure');
  await expect(figures.last()).toHaveCSS('content-visibility', 'visible');
  await expect(page.locator('.demo')).toHaveAttribute('data-phase', 'ready');
  await expect(figures.first().locator('astro-island')).toHaveAttribute('ssr');
  expect(Math.abs((await top()) - firstTop)).toBeLessThan(2);
});

test('a click on a demo that is still loading takes effect afterwards', async ({ page, network }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openFully(page, '/live-demo/operation/');
  const release = await network.hold('**/*.js');
  await page.locator('.demo-opening button').click();
  release();
  await expect(page.locator('.demo-player')).toHaveAttribute('data-state', 'playing');
});

test('failed downloads of the simulator and of programs keep the run and the typed line', async ({
  page,
  network,
}) => {
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  let restore = await network.fail('**/simulator.*.js');
  await page.goto('/en/terminal/');
  await expect(noticeButton(page, 'Try again')).toBeVisible();
  restore();
  await noticeButton(page, 'Try again').click();
  await enter(page, 'x=kept');

  restore = await network.fail('**/*.js');
  await enter(page, 'zpool list; echo "[$x]"');
  await expect(page.locator('.term-status')).toContainText('zpool list');
  await expect(noticeButton(page, 'Try again')).toBeInViewport();
  await expectNoViolations(page, { within: '.download-notice' });
  restore();
  await noticeButton(page, 'Try again').click();
  await expect(log(page)).toContainText(/no pools available\s*\[kept\]/);
  await expect(field(page)).toBeFocused();

  restore = await network.fail('**/*.js');
  await enter(page, 'qm list');
  await noticeButton(page, 'Try again').click();
  await expect(noticeButton(page, 'Reload page')).toBeVisible();
  restore();
  await Promise.all([page.waitForEvent('load'), noticeButton(page, 'Reload page').click()]);
  await expect(log(page)).toContainText('[kept]');
  await expect(field(page)).toHaveValue('qm list');
});

for (const action of ['Try again', 'Reload page']) {
  test(`a widget whose script failed keeps its input after "${action}"`, async ({ page, network }) => {
    const restore = await network.fail(/\/Calculator\./);
    await page.goto('/en/availability/formula/#calculator');
    const calculator = page.locator('#calculator');
    await calculator.getByLabel('Time between failures (MTBF)', { exact: true }).fill('5');
    await noticeButton(page, 'Try again').click();
    await expect(noticeButton(page, 'Reload page')).toBeVisible();
    restore();
    await noticeButton(page, action).click();
    await expect(calculator.locator('.widget-happened')).toContainText('MTBF 5');
    await expect(page.locator('.download-notice')).toHaveCount(0);
  });
}

test('a job continues after a failed download of the worker', async ({ page, network }) => {
  const restore = await network.fail('**/worker-*.js');
  await page.goto('/en/stages/same-faults/');
  await page.locator('.in-depth > summary').click();
  await page.getByRole('button', { name: 'Simulate 1,000 years' }).click();
  await expect(noticeButton(page, 'Try again')).toBeVisible();
  restore();
  // This looks at every frame, so that it cannot miss a job that ends quickly.
  const progress = page.waitForFunction(() => document.querySelector('.job-bar progress[value^="0."]'));
  await Promise.all([progress, noticeButton(page, 'Try again').click()]);
});

test('a worker that stays missing leads to a reload, which keeps the report', async ({ page, network }) => {
  const restore = await network.fail('**/worker-*.js');
  await page.goto('/en/my-cluster/');
  await page
    .locator('astro-island:not([ssr]) #my-cluster')
    .getByRole('button', { name: /example/i })
    .click();
  await noticeButton(page, 'Try again').click();
  await expect(noticeButton(page, 'Reload page')).toBeVisible();
  restore();
  await noticeButton(page, 'Reload page').click();
  await expect(page.getByText('Simulation finished')).toBeAttached();
});
