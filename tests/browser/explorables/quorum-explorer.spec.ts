import { expect } from '@playwright/test';
import { expectNoViolations } from '../support/accessibility.ts';
import { test } from '../support/test.ts';
import { expectStageFits, openWidget, waitForWidget } from '../support/widgets.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

test('a reader splits a cluster, breaks the tie and returns by a link', async ({ page }) => {
  const widget = await openWidget(page, '/en/clustering/quorum/#votes-majority', 'votes-majority');
  await widget.getByRole('button', { name: 'Both sides' }).press('Enter');
  await widget.getByRole('button', { name: 'Cut link: PMX2 – PMX3' }).press('Enter');
  await expect(widget).toContainText('Not quite. Answer: Neither side');
  await expect(widget).toContainText('No partition has the 3 votes it needs.');
  await widget.getByRole('checkbox', { name: 'QDevice' }).check();
  await widget.getByRole('checkbox', { name: 'HA resources' }).check();
  await widget.getByRole('button', { name: 'Cut link: PMX1 – QDevice' }).press('Enter');
  await page.keyboard.press('Enter');
  const result = widget.getByText('PMX3 and PMX4 have quorum. PMX1 and PMX2 are reset');
  await expect(result).toBeInViewport({ ratio: 1 });
  await expect(widget.getByRole('group', { name: 'Examples' })).toBeInViewport({ ratio: 1 });

  await page.setViewportSize({ width: 320, height: 640 });
  await page.reload();
  await waitForWidget(page, 'votes-majority');
  await expect(result).toBeVisible();
  await expectStageFits(widget);
  await expectNoViolations(page, { within: '#votes-majority' });

  await page.goto('/en/clustering/quorum/');
  await expect(widget).toBeHidden();
  await page.goto('/en/clustering/quorum/#?votes-majority=votes:1');
  await expect(widget).toBeInViewport();
});
