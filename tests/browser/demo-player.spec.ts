/** The demo as a film: its opening card, seek bar, full screen, and what a reload keeps. */
import { expect, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import {
  enterInDemo,
  expectStep,
  finishStep,
  isFullScreen,
  seekToStep,
  stopDemoClock,
} from './support/demo.ts';
import { test } from './support/test.ts';

test.use({ viewport: { width: 1366, height: 768 } });
test.beforeEach(({ context }) =>
  context.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain')),
);

const PATIENT = { timeout: 60_000 };
const card = (page: Page) => page.locator('.demo-opening-title');
const button = (page: Page, name: string) =>
  page.locator('#live-demo').getByRole('button', { name, exact: true });

/** The elapsed and the total time, in seconds. */
async function readTimes(page: Page): Promise<number[]> {
  const text = await page.getByRole('timer', { name: 'Playing time' }).innerText();
  return [...text.matchAll(/(\d+):(\d\d)/g)].map(
    ([, minutes, seconds]) => 60 * Number(minutes) + Number(seconds),
  );
}

test('the card says what will happen before any script has loaded, and Play starts the film', async ({
  page,
  network,
}) => {
  const release = await network.hold('**/*.js');
  await page.goto('/en/demo/', { waitUntil: 'commit' });
  await expect(page.locator('.demo-opening')).toContainText(
    /First we build the cluster.+pull the plug.+about \d minutes/,
  );
  const node = page.locator('[data-node=PMX1]');
  await expect(node).toBeInViewport({ ratio: 1 });
  await expect(node).toContainText(/2\/2.votes.*No guests/);
  await expect(page.locator('#live-demo .button-primary:visible')).toHaveText('Play the demo');
  release();
  await expectStep(page, 'two-of-two', 'ready');
  await expectNoViolations(page);
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
  await expect(button(page, 'Play the demo')).toBeInViewport({ ratio: 1 });
  await button(page, 'Play the demo').press('Enter');
  await expect(button(page, 'Pause')).toBeFocused();
  await expect(page.locator('.demo-caption')).toContainText('majority, called quorum');
  await expect(button(page, 'Full screen')).toBeInViewport({ ratio: 1 });
});

test('a seek lands where it is dropped, and the demo plays on from there', async ({ page }) => {
  await page.goto('/en/demo/');
  await expectStep(page, 'two-of-two', 'ready');
  const [, total] = await readTimes(page);
  const track = page.getByRole('slider', { name: 'Position in the demo' });
  const { width } = await track.boundingBox();
  for (const share of [0.1, 0.5, 0.8]) {
    await track.click({ position: { x: share * width, y: 10 } });
    await expect.poll(async () => Math.abs((await readTimes(page))[0] - share * total)).toBeLessThan(3);
  }
  await expectStep(page, 'recovery', 'running');
  const [from] = await readTimes(page);
  await button(page, 'Play').click();
  await expect.poll(async () => (await readTimes(page))[0]).toBeGreaterThan(from);
});

test('“Skip to the power cut” plays from there, even if it is pressed before the scripts have loaded', async ({
  page,
  network,
}) => {
  await page.addInitScript(() => localStorage.setItem('quorate-input-mode', 'click'));
  const release = await network.hold('**/*.js');
  await page.goto('/en/live-demo/failure/#live-demo', { waitUntil: 'commit' });
  await expect(page.locator('#live-demo [data-part="guest PMX1 100"]')).toBeInViewport();
  await button(page, 'Skip to the power cut').press('Enter');
  await stopDemoClock(page);
  release();
  await expect(page.locator('.demo-player')).toHaveAttribute('data-state', 'playing', PATIENT);
  await expect(page.locator('.demo')).toHaveAttribute('data-step', 'plug');
});

test('a link to a lesson’s step shows its cluster from the HTML, and keeps it while the demo opens', async ({
  page,
  network,
}) => {
  const releaseStep = await network.hold('**/demo-steps/**/type-*');
  const releaseScripts = await network.hold('**/*.js');
  await page.goto('/en/live-demo/failure/#live-demo?live-demo=step:recovery', { waitUntil: 'commit' });
  const node = page.locator('#live-demo [data-node=PMX1]');
  await expect(node).toBeInViewport();
  await expect(node).toHaveAttribute('data-power', 'off');
  const [element, text] = [await node.elementHandle(), await node.textContent()];
  releaseScripts();
  await expect(page.locator('astro-island:has(#live-demo)')).not.toHaveAttribute('ssr', PATIENT);
  await expect(page.locator('#live-demo .wb-view')).toHaveAttribute('inert');
  releaseStep();
  await expectStep(page, 'recovery', 'ready');
  await expect(page.locator('#live-demo .wb-view')).not.toHaveAttribute('inert');
  expect(await element?.evaluate((one) => one.isConnected && one.textContent)).toBe(text);
});

test('a link to any other position shows a placeholder until its cluster is there', async ({
  page,
  network,
}) => {
  const releaseStep = await network.hold('**/demo-steps/**/type-*');
  const releaseScripts = await network.hold('**/*.js');
  await page.goto('/en/demo/#live-demo?live-demo=step:plug,version:whole', { waitUntil: 'commit' });
  await expect(page.locator('.demo-bar')).toBeVisible();
  await expect(card(page)).toBeHidden();
  releaseScripts();
  await expect(page.locator('.demo-title')).toHaveText('Cut the power to PMX1');
  await expect(page.getByText('Loading the cluster')).toBeVisible();
  await expect(page.locator('[data-node]')).toHaveCount(0);
  releaseStep();
  await expect(page.locator('[data-part="guest PMX1 100"]')).toBeVisible(PATIENT);
});

test('a reload keeps changes that the script has continued with, until a jump discards them', async ({
  page,
}) => {
  await page.goto('/en/live-demo/failure/#live-demo?live-demo=step:plug');
  await expectStep(page, 'plug', 'ready');
  await enterInDemo(page, 'echo kept-$((6 * 7)) > /etc/pve/note');
  await button(page, 'Keep my changes').click();
  await button(page, 'Run step').focus();
  await finishStep(page, 'Enter');
  await expectStep(page, 'plug', 'done');
  await page.reload();
  await expectStep(page, 'plug', 'done');
  await enterInDemo(page, 'cat /etc/pve/note');
  await expect(page.locator('#live-demo .term-log')).toContainText('kept-42');

  await seekToStep(page, 'recovery');
  await page.reload();
  await expectStep(page, 'recovery', 'ready');
  await enterInDemo(page, 'cat /etc/pve/note');
  await expect(page.locator('#live-demo .term-log')).toContainText('No such file');
});

test('on a phone, the player says what discards changes, and Undo brings them back', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/en/demo/#live-demo?live-demo=step:plug');
  await expectStep(page, 'plug', 'ready');
  const margins = await page.locator('.pic-guest').evaluateAll((guests) =>
    guests.map((guest) => {
      const label = guest.querySelector('b')?.getBoundingClientRect();
      return (label?.top ?? 0) - guest.getBoundingClientRect().top;
    }),
  );
  expect(Math.min(...margins)).toBeGreaterThanOrEqual(3);
  await button(page, 'Cut power: QDevice zeuge').click();
  await expect(page.getByText('“Return to demo” discards your changes.')).toBeInViewport();
  await expectNoSidewaysScroll(page);
  await button(page, 'Return to demo').click();
  await expectStep(page, 'plug', 'ready');
  await page.locator('.wb-pane-tabs').getByText('Terminal', { exact: true }).click();
  await enterInDemo(page, 'echo kept-$((6 * 7)) > /etc/pve/note');
  await button(page, 'Keep my changes').click();
  await seekToStep(page, 'recovery');
  await expect(page.locator('.demo-discarded')).toContainText('The jump discarded your changes.');
  await expectNoViolations(page);
  await button(page, 'Undo').click();
  await expectStep(page, 'plug', 'ready');
  await expect(page.locator('.demo-discarded')).toBeEmpty();
  await page.reload();
  await expectStep(page, 'plug', 'ready');
  await page.locator('.wb-pane-tabs').getByText('Terminal', { exact: true }).click();
  await enterInDemo(page, 'cat /etc/pve/note');
  await expect(page.locator('#live-demo .term-log')).toContainText('kept-42');

  await seekToStep(page, 'recovery');
  await page.reload();
  await expectStep(page, 'recovery', 'ready');
  await expect(page.locator('#live-demo .term-log')).not.toContainText('kept-42');
});

test('Space plays and pauses after a click on a control, and a reload keeps the speed', async ({ page }) => {
  await page.goto('/en/demo/#live-demo?live-demo=step:recovery');
  await expectStep(page, 'recovery', 'ready');
  await button(page, 'Full screen').click();
  await expect(button(page, 'Exit full screen')).toBeFocused();
  await page.keyboard.press('Space');
  await expect(button(page, 'Pause')).toBeVisible();
  const speed = page.getByLabel('Playback speed');
  await speed.click();
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await expect(speed).toHaveValue('2');
  await page.keyboard.press('Space');
  await expect(button(page, 'Play')).toBeVisible();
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
  await button(page, 'Full screen').click();
  await expect(workbench).toHaveAttribute('data-full-size');
  await expect(async () => {
    await page.keyboard.press('Escape');
    await expect(workbench).not.toHaveAttribute('data-full-size', { timeout: 1000 });
  }).toPass();
  await request.evaluate(({ grant, granted }) => {
    grant();
    return granted;
  });
  await expect.poll(() => isFullScreen(page)).toBe(false);
});
