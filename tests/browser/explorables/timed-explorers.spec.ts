import { expect, type Locator, type Page } from '@playwright/test';
import { expectNoViolations } from '../support/accessibility.ts';
import { test } from '../support/test.ts';
import { expectStageFits, openWidget, waitForWidget } from '../support/widgets.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

/** Checks that control and result are on screen together, and that a reload at phone size restores the result. */
async function expectResult(page: Page, widget: Locator, id: string, sentence: RegExp) {
  await expect(widget.getByText(sentence)).toBeInViewport({ ratio: 1 });
  await expect(widget.getByRole('slider').first()).toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 320, height: 640 });
  await page.reload();
  await waitForWidget(page, id);
  await expect(widget.getByText(sentence)).toBeVisible();
  await expectStageFits(widget);
  await expectNoViolations(page, { within: `#${id}` });
}

test('a migration over a slow network ends only with throttling', async ({ page }) => {
  const widget = await openWidget(page, '/en/clustering/live-migration/#migration', 'migration');
  await widget.getByRole('slider', { name: 'Network' }).press('Home');
  await expect(widget).toContainText('The migration never ends');
  await widget.getByRole('checkbox', { name: 'Throttle the VM' }).press('Space');
  await widget.getByRole('slider', { name: 'Progress' }).press('End');
  await page.keyboard.press('ArrowLeft');
  await expect(widget).toContainText('VM paused');
  await widget.getByRole('button', { name: 'Play' }).press('Enter');
  await expect(widget).toContainText('VM migrated');
  await expectResult(page, widget, 'migration', /QEMU takes away up to/);
});

test('a short lock timeout lets the VM run twice', async ({ page }) => {
  const widget = await openWidget(page, '/en/dual-node/fencing/#failover-fencing', 'failover-fencing');
  await expect(widget).toContainText('Ready to take over');
  const { height } = (await widget.boundingBox()) ?? {};
  await widget.getByRole('button', { name: '1 minute' }).press('Enter');
  await widget.getByRole('button', { name: 'Cut off PMX1' }).press('Enter');
  await expect(widget).toContainText('You guessed right.');
  expect((await widget.boundingBox())?.height).toBe(height);
  await widget.getByRole('slider', { name: 'Lock timeout' }).press('Home');
  await expectResult(page, widget, 'failover-fencing', /For 30\ss, two copies write conflicting data/);
});

test('the downtime of a failover goes into the calculator', async ({ page }) => {
  const widget = await openWidget(page, '/en/dual-node/fencing/#failover-mttr', 'failover-mttr');
  await widget.getByRole('checkbox', { name: 'PMX1 is the master' }).check();
  await widget.getByRole('link', { name: /Use 230\ss in the calculator/ }).click();
  const calculator = await waitForWidget(page, 'calculator');
  await expect(calculator.getByRole('textbox', { name: /MTTR/ })).toHaveValue(/^230/);
});

test('dragging the crash changes what replication loses', async ({ page }) => {
  const widget = await openWidget(page, '/en/dual-node/replication/#replication', 'replication');
  await widget.getByRole('button', { name: 'Crash PMX1 during a run' }).press('Enter');
  await widget.getByRole('slider', { name: 'Failed runs' }).fill('3');
  await widget.getByRole('img', { name: /One hour of replication/ }).hover();
  await page.mouse.down();
  await page.mouse.move(0, 400);
  await page.mouse.up();
  const crash = widget.getByRole('slider', { name: 'Crash at' });
  await expect(crash).toHaveValue('0');
  await crash.press('End');
  await expectResult(page, widget, 'replication', /from 08:55:00, so 5\smin of writes are lost/);
});
