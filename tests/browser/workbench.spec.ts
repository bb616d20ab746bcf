import { expect, type Page } from '@playwright/test';
import { LESSONS } from '../unit/widgets/activities/transcript/lesson-sessions.ts';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { button, press } from './support/buttons.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';
import { tabTo } from './support/widgets.ts';
import {
  agreeToDiscard,
  chooseInMenu,
  control,
  expectPanesInViewport,
  expectPictureReady,
  paneTab,
} from './support/workbench.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });
test.beforeEach(({ context }) =>
  context.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain')),
);

const DOCK = '[data-workbench][data-layout="dock"]';
const compact = (text: string | null) => (text ?? '').replace(/\s/g, '');

const lessonWhere = (lang: string, isWanted: (session) => boolean) =>
  LESSONS.findLast((lesson) => lesson.lang === lang && lesson.sessions.slice(-1).some(isWanted)).slug;

/** The transcripts whose state takes most to reach. `run-buttons.slow.test.ts` presses every button of every lesson. */
const PATHS = [
  lessonWhere('de', ({ stage }) => stage !== undefined),
  lessonWhere('en', ({ start }) => start === 'trio-ceph'),
].map((slug) => `/${slug}/`);

for (const path of PATHS) {
  test(`the last Run button of ${path} prints its output beside the text`, async ({ page }) => {
    const complaints = collectPageErrors(page);
    await page.goto(path);
    await page.locator('details:is(.in-depth, .live-more)').evaluateAll((folds) => {
      for (const fold of folds) fold.setAttribute('open', '');
    });
    const line = page.locator('.command:has(+ .session-output):visible').last();
    await line.evaluate((element) => element.scrollIntoView({ block: 'center' }));
    const before = await line.boundingBox();
    const expected = compact(await line.locator('+ .session-output').textContent());
    await line.getByRole('button').click();
    await expect
      .poll(async () => compact(await page.locator(`${DOCK} .term-plain`).textContent()))
      .toContain(expected);
    await expectPanesInViewport(page.locator(DOCK), ['cluster', 'terminal', 'timeline']);
    expect((await line.boundingBox())?.y).toBeCloseTo(before?.y ?? 0, -1);
    expect(complaints).toEqual([]);
  });
}

test('a reader runs a line, types another, shares the result, enlarges the dock and returns to the text', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/en/live-demo/setting-up/');
  const run = button(page, 'Run: pvecm status');
  const dock = page.locator(DOCK);
  await run.press('Enter');
  await expect(dock.locator('.term-log')).toContainText(/Total votes:\s+3/);
  await tabTo(page, dock.locator('.term-entry input'));
  await page.keyboard.type('echo $((6 * 7))x\n');
  await expect(dock.locator('.term-log')).toContainText('42x');
  await chooseInMenu(dock, 'Copy link');
  await expectNoViolations(page, { within: DOCK });
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press('Escape');
  await dock.getByRole('button', { name: 'pmx1:8006' }).click();
  await dock.getByRole('button', { name: 'Full size' }).click();
  await expect.poll(() => dock.boundingBox()).toEqual({ x: 0, y: 0, width: 1366, height: 768 });
  await dock.getByRole('button', { name: 'Exit full size' }).click();
  await run.press('Enter');
  await agreeToDiscard(page);
  await expect(dock.locator('.term-log')).not.toContainText('42x');
  await expect(dock.locator('.term-log')).toContainText(/Total votes:\s+3/);
  await press(dock, 'Close workbench');
  await expect(run).toBeFocused();
  await expect(run).toBeInViewport();
  const other = await context.newPage();
  await other.goto(link);
  await expect(other.locator(`${DOCK} .term-log`)).toContainText('42x');
});

test('on a phone, zpool status keeps its columns in a sheet below its line', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/zfs/checksums/');
  const line = page.locator('[data-line*="zpool status"]').last();
  await line.getByRole('button').click();
  await expect(line).not.toHaveAttribute('aria-busy');
  const header = page.locator('.term-log > div', { hasText: 'CKSUM' }).last();
  await expect(header).toBeInViewport();
  const size = await header.evaluate((row) => ({ width: row.scrollWidth, height: row.clientHeight }));
  expect(size.width).toBeLessThanOrEqual(390);
  expect(size.height).toBeLessThan(20);
  const [text, sheet] = [await line.boundingBox(), await page.locator(DOCK).boundingBox()];
  expect(text && sheet && text.y > 0 && text.y + text.height <= sheet.y).toBe(true);
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
  await expectNoViolations(page, { within: DOCK, bothThemes: false });
});

const clippedLabels = (page: Page) =>
  page.locator('.tl-strip li > span, .tl-head p').evaluateAll((labels) =>
    labels
      .filter((label) => {
        const [own, box] = [label, label.parentElement].map((one) => one.getBoundingClientRect());
        return (
          own.right > box.right + 1 || own.bottom > box.bottom + 1 || label.scrollWidth > label.clientWidth
        );
      })
      .map((label) => label.textContent),
  );

test('the sandbox shows a failover on one screen, by keyboard, and no label of its timeline is clipped', async ({
  page,
}) => {
  await page.goto('/en/sandbox/');
  const timeline = page.locator('[data-pane="timeline"]');
  await expectPictureReady(page);
  await press(page, 'Cut power: PMX1');
  await expect(page.getByRole('tab', { name: 'PMX1' })).toHaveAccessibleDescription('powered off');
  await page.getByLabel('Speed').selectOption('60');
  await expect(timeline).toContainText('VM 100 up');
  await press(page, 'Pause');
  await expect(page.locator('[data-part="guest PMX2 100"]')).toContainText('running');
  await expectPanesInViewport(page);
  await expectNoViolations(page);

  for (const width of [900, 600, 390, 320, 1366]) {
    await page.setViewportSize({ width, height: 768 });
    await expect.poll(() => clippedLabels(page), { message: `at ${width} px` }).toEqual([]);
  }

  await timeline.getByRole('slider').press('Home');
  await expect(page.getByRole('timer')).toHaveText('+00:00');
  await expect(page.locator('[data-part="guest PMX1 100"]')).toContainText('running');
  const height = () => page.locator('[data-pane="terminal"]').evaluate((pane) => pane.clientHeight);
  const before = await height();
  await page.getByRole('separator', { name: 'Height of the cluster view' }).press('ArrowUp');
  expect(await height()).toBeGreaterThan(before);
});

test('in Click mode, the web interface fits a laptop, a node’s Shell is its terminal, and a reload keeps the tab', async ({
  page,
}) => {
  const complaints = collectPageErrors(page);
  const log = page.locator('.term-log');
  await page.goto('/en/sandbox/');
  await expect(page.locator('[data-control^="tab:"]')).toHaveText(['https://pmx1:8006', 'https://pmx2:8006']);
  await button(page, 'Click').click();
  for (const name of ['tree:storage/PMX2/vmdata', 'page:fencing'])
    await expect(control(page, name)).toBeInViewport({ ratio: 0.95 });
  for (const part of ['.pve-logs tbody tr >> nth=1', '.pve-command'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 0.95 });
  await control(page, 'tree:node/PMX2').click();
  // On a busy computer, several frames pass before a click takes effect.
  await page.evaluate(() => {
    scheduler.postTask = (task) => setTimeout(task, 200);
  });
  await control(page, 'page:shell').click();
  await expect(page.locator('.term-entry input')).toBeFocused();
  await page.keyboard.type('echo $(hostname)-$((6 * 7))');
  await page.keyboard.press('Enter');
  await expect(log).toContainText('PMX2-42');
  await expectPanesInViewport(page, ['guide', 'web']);
  const size = await page.locator('[data-pane="web"]').boundingBox();
  expect(size?.width).toBeGreaterThanOrEqual(1030);
  expect(size?.height).toBeGreaterThanOrEqual(620);
  await expectNoViolations(page, { bothThemes: false });

  await paneTab(page, 'Terminal').click();
  await expect(log).toContainText('PMX2-42');
  await control(page, 'tab:PMX2').click();
  await page.getByRole('button', { name: 'Cut power: PMX1' }).click();
  await expect(control(page, 'tab:PMX1')).toHaveAccessibleName(/not responding/);
  await page.reload();
  await expect(control(page, 'tab:PMX2')).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByRole('tree')).toBeVisible();
  await page.getByRole('button', { name: 'Run: ha-manager status' }).click();
  await expect(log).toContainText('service vm:100');
  await expectPanesInViewport(page);
  expect(complaints).toEqual([]);
});
