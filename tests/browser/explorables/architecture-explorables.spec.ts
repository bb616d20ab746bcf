import { expect, type Locator, type Page } from '@playwright/test';
import { expectNoViolations } from '../support/accessibility.ts';
import { test } from '../support/test.ts';
import { expectStageFits, openWidget, waitForWidget } from '../support/widgets.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

/** Checks that the widget shows the result and fits the screen, and that a reload at phone size restores the result. */
async function expectResult(page: Page, widget: Locator, sentence: string) {
  const id = (await widget.getAttribute('id')) ?? '';
  await expect(widget).toContainText(sentence);
  expect((await widget.boundingBox())?.height).toBeLessThanOrEqual(690);
  await expectNoViolations(page, { within: `#${id}` });
  await page.setViewportSize({ width: 320, height: 640 });
  await page.reload();
  await waitForWidget(page, id);
  await expect(widget).toContainText(sentence);
  await expectStageFits(widget);
}

test('a reader finds and removes three single points of failure', async ({ page }) => {
  const widget = await openWidget(page, '/en/stages/three-stages/', 'spof-stages');
  await widget.getByRole('button', { name: 'Fail Switch' }).press('Enter');
  await widget.getByRole('button', { name: 'Fail UPS' }).press('Enter');
  await widget.getByRole('button', { name: 'Fail PMX1' }).press('Space');
  await expect(widget).toContainText('SPoFs found: 3 of 3');
  await widget.getByRole('checkbox', { name: 'Second switch' }).press('Space');
  await widget.getByRole('checkbox', { name: 'Second UPS' }).press('Space');
  await widget.getByRole('combobox', { name: 'QDevice' }).selectOption('external');
  await expect(widget).toContainText('No SPoF left');
  await expectResult(page, widget, 'VM 100 restarts on PMX2');
});

test('a reader injects a fault into three storage stacks', async ({ page }) => {
  const widget = await openWidget(page, '/en/raid/layers/', 'storage-layers');
  await widget.getByRole('radio', { name: 'Lost write' }).press('ArrowUp');
  await expect(widget.getByText('Data intact')).toHaveCount(3);
  await expectResult(page, widget, 'The disk reports the error itself');
});

test('a reader follows a Ceph write to its acknowledgement', async ({ page }) => {
  const widget = await openWidget(page, '/en/ceph/ceph-in-ten-minutes/', 'ceph-write');
  await widget.getByRole('button', { name: 'More controls' }).press('Enter');
  await widget.getByRole('checkbox', { name: 'Fourth node' }).press('Space');
  for (let step = 0; step < 4; step++) await widget.getByRole('button', { name: 'Next' }).press('Enter');
  await expectResult(page, widget, 'VM 100: saved');
});

test('a reader sees min_size 2 keep the data that min_size 1 loses', async ({ page }) => {
  const widget = await openWidget(page, '/en/ceph/failure-test/', 'ceph-failure');
  await widget.getByRole('button', { name: 'More controls' }).press('Enter');
  await widget.getByRole('button', { name: 'Last copy fails' }).press('Enter');
  await expect(widget).toContainText('8 PGs down');
  await widget.getByRole('checkbox', { name: 'min_size 1' }).press('Space');
  await expectResult(page, widget, 'Ceph carries on with two copies');
});

test('a reader lowers the RPO and learns what is missing', async ({ page }) => {
  const widget = await openWidget(page, '/en/stages/choosing/', 'choose-stages');
  await widget.getByRole('slider', { name: 'Data loss (RPO)' }).press('Home');
  await expectResult(page, widget, 'meets the targets but needs 3 servers');
});
