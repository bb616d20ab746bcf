import { expect, type Page } from '@playwright/test';
import { loadExercise } from '#site/exercises/index.ts';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { press } from './support/buttons.ts';
import { resumePageClock, stopPageClock } from './support/clock.ts';
import {
  demoButton,
  enterInDemo,
  expectResultOnScreen,
  expectStep,
  finishStep,
  isFullScreen,
  jumpToStep,
  takeOver,
} from './support/demo.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';
import { agreeToDiscard } from './support/workbench.ts';

test.use({ viewport: { width: 1366, height: 768 } });

const demo = (page: Page) => page.locator('#live-demo');

test('the whole demo plays by keyboard on one screen, and ends with its result beside the bet', async ({
  page,
}) => {
  const complaints = collectPageErrors(page);
  await page.addInitScript(() =>
    localStorage.setItem('quorate.wager', 'v1|single-node:8h,0s|dual-node:7min,13s|ceph:1min,0s'),
  );
  await page.goto('/demo/');
  await expectStep(page, 'plug', 'ready');
  await press(demo(page), 'Komplett');
  await expectStep(page, 'look-around', 'ready');
  await page.locator('.demo-play').focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await expect(demoButton(page, 'Schritt starten')).toBeFocused();
  let report = '';
  for (const step of (await loadExercise('live-demo')).steps) {
    await finishStep(page, 'Enter');
    await expectResultOnScreen(page, step);
    if (step.id === 'measure') report = (await demo(page).locator('.term-log').textContent()) ?? '';
  }
  const outage = page.locator('.demo-outage');
  await expect(outage).toBeInViewport({ ratio: 1 });
  await expect(outage).toContainText(/Ausfallzeit.+Ihre Wette: 7.min.*Datenverlust.+Ihre Wette: 13.s/);
  for (const value of await outage.locator('.demo-measured').allInnerTexts()) {
    expect(report.replace(/\s/g, '')).toContain(value.replace(/\s/g, ''));
  }
  await expect(demoButton(page, 'Nächster Schritt')).toBeFocused();
  await expect(demoButton(page, 'Erneut abspielen')).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(768);
  await expectNoViolations(page);
  expect(complaints).toEqual([]);
});

test('a run that the viewer has taken over survives a reload, and the transcript leads to its steps', async ({
  page,
}) => {
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto('/en/demo/#live-demo?live-demo=step:qdevice');
  await expectStep(page, 'qdevice', 'ready');
  const log = demo(page).locator('.term-log');
  await enterInDemo(page, 'echo my-own-line');

  await page.reload();
  await expect(log).toContainText('my-own-line');
  await expect(page.locator('.demo-notice')).toContainText('manual control');
  await expectNoViolations(page, { within: '.demo-player' });
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
  await demoButton(page, 'Return to demo').click();
  await agreeToDiscard(page);
  await expect(log).not.toContainText('my-own-line');

  await demo(page).locator('.wb-menu > button').click();
  await page.getByRole('link', { name: 'Transcript' }).click();
  await expect(page.getByRole('region', { name: 'Transcript' })).toContainText(/VM 100\s+W2016-BCST: \d.min/);
  await expectNoSidewaysScroll(page);
  await page.getByRole('link', { name: '4. Add PMX2' }).click();
  await expectStep(page, 'join', 'ready');
  await expect(page.locator('.demo-play')).toBeInViewport();
});

test('a failed download is retried, and a short pane shows the key line', async ({ page, network }) => {
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  const restore = await network.fail('**/_astro/demo-playback.*.js');
  await page.goto('/live-demo/setting-up/#live-demo');
  const notice = page.locator('.download-notice');
  await expect(notice).toBeVisible();
  restore();
  await notice.getByRole('button').click();
  await expectStep(page, 'look-around', 'ready');
  await demoButton(page, 'Schritt starten').focus();
  for (const id of ['look-around', 'create', 'alone']) {
    await finishStep(page, 'Enter');
    await expectStep(page, id, 'done');
  }
  await demo(page)
    .locator('[data-pane="terminal"]')
    .evaluate((pane) => pane.style.setProperty('flex', '0 0 160px'));
  await expect(demo(page).locator('.term-log .term-command').last()).not.toBeInViewport();
  await expect(demo(page).locator('.term-log mark').last()).toBeInViewport({ ratio: 0.9 });
});

test('the demo plays by clicking, can be taken over in a dialog, and follows the preference', async ({
  page,
}) => {
  const complaints = collectPageErrors(page);
  await page.addInitScript(() => localStorage.setItem('quorate-input-mode', 'click'));
  await page.goto('/en/live-demo/setting-up/#live-demo');
  await expectStep(page, 'look-around', 'ready');
  await expect(demoButton(page, 'Click')).toHaveAttribute('aria-pressed', 'true');
  await jumpToStep(page, '2. Create the cluster');
  await expectStep(page, 'create', 'ready');
  expect(await demo(page).boundingBox()).toEqual({ x: 0, y: 0, width: 1366, height: 768 });
  await takeOver(page);
  await demoButton(page, 'Where to click in this step').click();
  await expect(demo(page).locator('.click-path')).toContainText(/Datacenter.+Cluster.+Create Cluster/);
  await demoButton(page, 'Return to demo').click();
  await expectStep(page, 'create', 'ready');

  await stopPageClock(page, '.pve [role=dialog] input', 'pve-cluster');
  await demoButton(page, 'Run step').click();
  const dialog = demo(page).getByRole('dialog');
  const name = dialog.getByLabel('Cluster Name');
  await expect(name).toHaveValue('pve-cluster');
  await expect(demo(page).locator('.pve-pointer')).toBeVisible();
  await expect(demoButton(page, 'Skip to result')).toBeFocused();
  await name.fill('mine');
  await resumePageClock(page);
  await expect(page.locator('.demo-notice')).toContainText('manual control');
  await expect(demo(page).locator('.pve-pointer')).toBeHidden();
  await demoButton(page, 'Return to demo').click();
  await expect(dialog).toHaveCount(0);

  await demoButton(page, 'Run step').focus();
  await finishStep(page, 'Enter');
  await expect(dialog.locator('mark')).toContainText('Writing corosync config');
  await expectNoViolations(page);
  await finishStep(page, 'Enter');
  await expect(page.locator('.demo-shell-note')).toContainText('vote count');
  await expect(demo(page).locator('.term-log')).toContainText(/Quorum:\s+1/);

  await page.goto('/en/live-demo/failure/#live-demo');
  await expectStep(page, 'arm', 'ready');
  await expect(demoButton(page, 'Click')).toHaveAttribute('aria-pressed', 'true');
  await jumpToStep(page, '4. The shop boots on PMX2');
  await expectStep(page, 'boot', 'ready');
  await demoButton(page, 'Run step').focus();
  await finishStep(page, 'Enter');
  await expectStep(page, 'boot', 'done');
  await page.reload();
  await expectStep(page, 'boot', 'done');
  await expect(demo(page).locator('[data-control="tab:PMX2"]')).toHaveAttribute('aria-pressed', 'true');
  await expect(demo(page).locator('[data-control="row:vm:100"]')).toContainText(/started.*PMX2/);
  await demoButton(page, 'Full screen').click();
  await expect(demoButton(page, 'Exit full screen')).toBeVisible();
  await expect(demo(page).locator('[data-highlight]').last()).toBeInViewport({ ratio: 0.99 });
  await expect(demo(page).locator('.pve-command')).not.toContainText('ha-manager');
  await page.keyboard.press('Escape');
  await expect(demoButton(page, 'Full screen')).toBeFocused();
  await expect.poll(() => isFullScreen(page)).toBe(false);
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
  expect(complaints).toEqual([]);
});
