/** A lab in the frame of a learning management system, and in a laptop's window at 200 % zoom. */
import { expect, type Locator, type Page } from '@playwright/test';
import { expectNoSidewaysScroll } from './support/accessibility.ts';
import { button } from './support/buttons.ts';
import { goToNextStep } from './support/task-pane.ts';
import { test } from './support/test.ts';

const WHOLE = { ratio: 0.99 };
const MOODLE = { width: 714, height: 666 };
const ZOOMED = { width: 683, height: 384 };
/** About seven rows of the tree, the menu or the terminal. */
const MIN_PANE_HEIGHT = 160;

async function expectUsable(pane: Locator): Promise<void> {
  await expect(pane).toBeInViewport(WHOLE);
  expect((await pane.boundingBox())?.height).toBeGreaterThanOrEqual(MIN_PANE_HEIGHT);
}

async function openBuildACluster(page: Page): Promise<void> {
  await page.addInitScript(() => localStorage.setItem('quorate-input-mode', 'click'));
  await page.goto('/en/first-hour/');
  await expect(page.locator('.pve-tree')).toBeVisible();
}

test('a task stays in view beside its controls', async ({ page }) => {
  await page.setViewportSize(ZOOMED);
  await openBuildACluster(page);
  await expectUsable(page.locator('.pve-tree'));
  await page.getByRole('treeitem', { name: /^Datacenter/ }).click();
  await page.getByRole('tab', { name: 'Cluster', exact: true }).click();
  for (const pane of ['.pve-menu', '.pve-page']) await expectUsable(page.locator(pane));
  await button(page, 'Create Cluster').click();
  await page.getByLabel('Cluster Name').fill('demo');
  for (const part of [page.locator('.lab-where'), button(page, 'Create'), page.locator('.guide-actions')])
    await expect(part).toBeInViewport(WHOLE);
  await button(page, 'Create').click();
  await goToNextStep(page);
  await button(page, 'Type').click();
  await expectUsable(page.locator('.term-log'));
  await button(page, 'Cluster').click();
  await expectUsable(page.locator('[data-pane="cluster"]'));
  await expectNoSidewaysScroll(page);
  await page.setViewportSize(MOODLE);
  await expectUsable(page.locator('[data-pane="cluster"]'));
  await expect(page.locator('.guide-actions')).toBeInViewport(WHOLE);
  await expectNoSidewaysScroll(page);
});

test('a wrong answer stays in view with its verdict', async ({ page }) => {
  await page.setViewportSize(ZOOMED);
  await page.goto('/en/labs/l0-1/');
  const answer = page.locator('astro-island:not([ssr])').getByRole('radio', { name: /-pve/ });
  await answer.check();
  await page.getByRole('button', { name: 'Check answer' }).click();
  await expect(page.locator('.question').getByText('Not quite')).toBeInViewport(WHOLE);
  await expect(answer).toBeInViewport(WHOLE);
});

test('a low web interface wraps the system log, and folds the task list until it is asked for', async ({
  page,
}) => {
  await page.setViewportSize({ width: 960, height: 470 });
  await openBuildACluster(page);
  await page.getByRole('treeitem', { name: /^PMX1/ }).click();
  await page.getByRole('tab', { name: 'System Log' }).click();
  const log = page.getByRole('log', { name: 'System Log' });
  await expectUsable(log);
  expect(await log.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  const task = page.locator('.pve-logs .is-task').first();
  await expect(task).toBeHidden();
  await page.getByRole('tab', { name: 'Tasks', exact: true }).click();
  await expect(task).toBeVisible();
});
