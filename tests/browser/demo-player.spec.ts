/** The demo as a film: its opening, seek bar, full screen, and what a reload keeps. */
import { expect, type Page } from '@playwright/test';
import { RETRY_AFTER_MS } from '#tools/browser/time-limits.ts';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { stopPageClock } from './support/clock.ts';
import {
  demoButton,
  enterInDemo,
  expectStep,
  finishStep,
  isFullScreen,
  seekToStep,
  shopPicture,
  takeOver,
} from './support/demo.ts';
import { test } from './support/test.ts';
import { agreeToDiscard } from './support/workbench.ts';

test.use({ viewport: { width: 1366, height: 768 } });
test.beforeEach(({ context }) =>
  context.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain')),
);

const opening = (page: Page) => page.locator('.demo-opening button');

/** The elapsed and the total time, in seconds. */
async function readTimes(page: Page): Promise<number[]> {
  const text = await page.getByRole('timer', { name: 'Playing time' }).innerText();
  return [...text.matchAll(/(\d+):(\d\d)/g)].map(
    ([, minutes, seconds]) => 60 * Number(minutes) + Number(seconds),
  );
}

test('the running shop is there before any script has loaded, and Play pulls its plug', async ({
  page,
  network,
}) => {
  const release = await network.hold('**/*.js');
  await page.goto('/en/demo/', { waitUntil: 'commit' });
  await expect(page.locator('.demo-caption')).toContainText('We pull its plug');
  await expect(shopPicture(page)).toBeInViewport({ ratio: 1 });
  await expect(shopPicture(page)).toHaveAccessibleName(/^PMX1, .+, Shop; PMX2, .+, Copy/);
  await expect(page.locator('#live-demo .button-primary:visible')).toHaveText(/^Play · \d.min$/);
  release();
  await expectStep(page, 'plug', 'ready');
  await expectNoViolations(page);
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
  await expect(opening(page)).toBeInViewport({ ratio: 1 });
  await stopPageClock(page, '.demo-picture > svg[aria-label^="PMX1, No power, Shop is closed"]');
  await opening(page).press('Enter');
  await expect(demoButton(page, 'Pause')).toBeFocused();
  await expect(shopPicture(page)).toHaveAccessibleName(/^PMX1, No power, Shop is closed/);
  await expect(demoButton(page, 'Full screen')).toBeInViewport({ ratio: 1 });
});

test('a seek lands where it is dropped, and the demo plays on from there', async ({ page }) => {
  await page.goto('/en/demo/');
  await expectStep(page, 'plug', 'ready');
  const [, total] = await readTimes(page);
  const track = page.getByRole('slider', { name: 'Position in the demo' });
  const { width } = await track.boundingBox();
  for (const share of [0.8, 0.5, 0.15]) {
    await track.click({ position: { x: share * width, y: 10 } });
    await expect.poll(async () => Math.abs((await readTimes(page))[0] - share * total)).toBeLessThan(3);
  }
  await expectStep(page, 'recovery', 'running');
  const [from] = await readTimes(page);
  await demoButton(page, 'Play').click();
  await expect.poll(async () => (await readTimes(page))[0]).toBeGreaterThan(from);
});

test('a lesson’s demo plays from its first step, even if Play is pressed before the scripts have loaded', async ({
  page,
  network,
}) => {
  await page.addInitScript(() => localStorage.setItem('quorate-input-mode', 'click'));
  const release = await network.hold('**/*.js');
  await page.goto('/en/live-demo/failure/#live-demo', { waitUntil: 'commit' });
  await expect(shopPicture(page)).toBeInViewport();
  await opening(page).press('Enter');
  await stopPageClock(page);
  release();
  await expect(page.locator('.demo-player')).toHaveAttribute('data-state', 'playing');
  await expect(page.locator('.demo')).toHaveAttribute('data-step', 'arm');
});

test('a link to a lesson’s step shows its cluster from the HTML, and keeps it while the demo opens', async ({
  page,
  network,
}) => {
  const releaseStep = await network.hold('**/demo-steps/**/type-*');
  const releaseScripts = await network.hold('**/*.js');
  await page.goto('/en/live-demo/failure/#live-demo?live-demo=step:recovery', { waitUntil: 'commit' });
  const node = shopPicture(page);
  await expect(node).toBeInViewport();
  await expect(node).toHaveAccessibleName(/^PMX1, No power/);
  const [element, text] = [await node.elementHandle(), await node.textContent()];
  releaseScripts();
  await expect(page.locator('astro-island:has(#live-demo)')).not.toHaveAttribute('ssr');
  releaseStep();
  await expectStep(page, 'recovery', 'ready');
  expect(await element?.evaluate((one) => one.isConnected && one.textContent)).toBe(text);
});

test('a link to any other position shows a placeholder until its cluster is there', async ({
  page,
  network,
}) => {
  // With the programs, the demo would soon replay the step instead of waiting for it.
  await network.hold('**/programs.*.js');
  const releaseStep = await network.hold('**/demo-steps/**/type-*');
  const releaseScripts = await network.hold('**/*.js');
  await page.goto('/en/demo/#live-demo?live-demo=step:plug,version:whole', { waitUntil: 'commit' });
  await expect(page.locator('.demo-bar')).toBeVisible();
  await expect(page.locator('.demo-text')).toBeHidden();
  releaseScripts();
  await expect(page.locator('.demo-caption')).toBeVisible();
  await expect(page.getByText('Loading the cluster')).toBeVisible();
  await expect(shopPicture(page)).toHaveCount(0);
  releaseStep();
  await expect(shopPicture(page)).toHaveAccessibleName(/^PMX1, .+, Shop;/);
});

test('a reload keeps changes that the script has continued with, until a jump discards them', async ({
  page,
}) => {
  await page.goto('/en/live-demo/failure/#live-demo?live-demo=step:plug');
  await expectStep(page, 'plug', 'ready');
  await enterInDemo(page, 'echo kept-$((6 * 7)) > /etc/pve/note');
  await demoButton(page, 'Keep my changes').click();
  await demoButton(page, 'Run step').focus();
  await finishStep(page, 'Enter');
  await expectStep(page, 'plug', 'done');
  await page.reload();
  await expectStep(page, 'plug', 'done');
  await enterInDemo(page, 'cat /etc/pve/note');
  await expect(page.locator('#live-demo .term-log')).toContainText('kept-42');

  await seekToStep(page, 'recovery', () => agreeToDiscard(page));
  await page.reload();
  await expectStep(page, 'recovery', 'ready');
  await enterInDemo(page, 'cat /etc/pve/note');
  await expect(page.locator('#live-demo .term-log')).toContainText('No such file');
});

test('on a phone, the player asks before it discards changes', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/en/demo/#live-demo?live-demo=step:plug');
  await expectStep(page, 'plug', 'ready');
  await takeOver(page);
  await expect(page.locator('.pic-guest').first()).toBeVisible();
  const margins = await page.locator('.pic-guest').evaluateAll((guests) =>
    guests.map((guest) => {
      const label = guest.querySelector('b')?.getBoundingClientRect();
      return (label?.top ?? 0) - guest.getBoundingClientRect().top;
    }),
  );
  expect(Math.min(...margins)).toBeGreaterThanOrEqual(3);
  await demoButton(page, 'Cut power: QDevice zeuge').click();
  await expectNoSidewaysScroll(page);
  await demoButton(page, 'Return to demo').click();
  await expect(page.getByRole('dialog', { name: 'Discard your changes?' })).toBeInViewport({ ratio: 1 });
  await expectNoViolations(page);
  await agreeToDiscard(page);
  await expectStep(page, 'plug', 'ready');
  await enterInDemo(page, 'echo kept-$((6 * 7)) > /etc/pve/note');
  await demoButton(page, 'Keep my changes').click();
  await page.locator('.seek-step[data-id="recovery"]').click();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await demoButton(page, 'Keep my changes').click();
  await page.reload();
  await expectStep(page, 'plug', 'ready');
  await enterInDemo(page, 'cat /etc/pve/note');
  await expect(page.locator('#live-demo .term-log')).toContainText('kept-42');

  await seekToStep(page, 'recovery', () => agreeToDiscard(page));
  await page.reload();
  await expectStep(page, 'recovery', 'ready');
  await expect(page.locator('#live-demo .term-log')).not.toContainText('kept-42');
});

test('Space plays and pauses after a click on a control, and a reload keeps the speed', async ({ page }) => {
  await page.goto('/en/demo/#live-demo?live-demo=step:recovery');
  await expectStep(page, 'recovery', 'ready');
  await demoButton(page, 'Full screen').click();
  await expect(demoButton(page, 'Exit full screen')).toBeFocused();
  await page.keyboard.press('Space');
  await expect(demoButton(page, 'Pause')).toBeVisible();
  const speed = page.getByLabel('Playback speed');
  await speed.click();
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await expect(speed).toHaveValue('2');
  await page.keyboard.press('Space');
  await expect(demoButton(page, 'Play')).toBeVisible();
  expect(await isFullScreen(page)).toBe(true);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  await expect.poll(() => isFullScreen(page)).toBe(false);
  await page.reload();
  await expect(speed).toHaveValue('2');
});

test('Escape also ends a full screen that the browser grants only afterwards', async ({ page }) => {
  await page.goto('/en/live-demo/failure/#live-demo');
  await expectStep(page, 'arm', 'ready');
  const request = await page.evaluateHandle(() => {
    const root = document.documentElement;
    const { promise, resolve } = Promise.withResolvers<void>();
    const granted = promise.then(root.requestFullscreen.bind(root, undefined));
    root.requestFullscreen = () => granted;
    return { grant: resolve, granted };
  });
  const workbench = page.locator('#live-demo');
  await demoButton(page, 'Full screen').click();
  await expect(workbench).toHaveAttribute('data-full-size');
  await expect(async () => {
    await page.keyboard.press('Escape');
    await expect(workbench).not.toHaveAttribute('data-full-size', { timeout: RETRY_AFTER_MS });
  }).toPass();
  await request.evaluate(({ grant, granted }) => {
    grant();
    return granted;
  });
  await expect.poll(() => isFullScreen(page)).toBe(false);
});
