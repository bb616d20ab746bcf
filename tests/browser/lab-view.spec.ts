/** Labs done with the web interface alone, where the real one could do them too. */

import { expect, type Locator, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { goToNextStep } from './support/guide.ts';
import { test } from './support/test.ts';
import { speedUp } from './support/workbench.ts';

const PATIENT = { timeout: 60_000 };

const control = (within: Locator, name: string) => within.locator(`[data-control="${name}"]`);

/** The lab with its web interface in front, and time running fast. */
async function openWeb(page: Page, id: string): Promise<Locator> {
  await page.goto(`/en/labs/${id}/`);
  const lab = page.locator(`#${id}`);
  await expect(lab.locator('.guide-steps > button')).toBeVisible(PATIENT);
  await lab.getByRole('button', { name: 'pmx1:8006' }).click();
  await expect(lab.getByRole('treeitem').first()).toBeVisible(PATIENT);
  await speedUp(lab);
  return lab;
}

test('a node is isolated under HA without a terminal', async ({ page }) => {
  const lab = await openWeb(page, 'lab-10');
  const dialog = page.getByRole('dialog');
  const letTimeRun = () => lab.getByRole('button', { name: 'Let time run' }).click();
  const choose = async (answer: string) => {
    await lab.getByRole('radio', { name: answer }).check(PATIENT);
    await page.keyboard.press('Enter');
  };

  await lab.getByRole('treeitem', { name: /^100/ }).click();
  await control(lab, 'menu:more').click();
  await control(lab, 'button:ha.manage').click();
  await control(dialog, 'submit').click();
  await control(lab, 'tree:datacenter').click();
  await control(lab, 'page:ha-rules').click();
  await control(lab, 'button:node-affinity.add').click();
  await control(dialog, 'field:resources').click();
  await dialog.getByRole('checkbox', { name: /100/ }).check();
  await page.keyboard.press('Escape');
  await dialog.getByRole('checkbox', { name: /PMX1/ }).check();
  await dialog.getByRole('checkbox', { name: /PMX2/ }).check();
  await dialog.getByLabel(/Priority.*PMX1/).fill('2');
  await control(dialog, 'submit').click();

  await goToNextStep(page);
  await choose('PMX1 shuts it down cleanly.');
  await lab.getByRole('button', { name: 'Disconnect PMX1' }).click();
  await control(lab, 'tab:PMX2').click();
  await control(lab, 'page:ha').click();
  await letTimeRun();
  await expect(lab.locator('[data-pane=cluster]')).toBeVisible();
  await expect(lab).toContainText('What happened: It stops because PMX1 resets itself.', PATIENT);
  await goToNextStep(page);
  await choose('One to six minutes');
  await letTimeRun();
  await choose('The agent lock of PMX1');
  await goToNextStep(page);
  await control(lab, 'tab:PMX2').click();
  const resource = lab.getByRole('row', { name: /vm:100/ }).first();
  await expect(resource).toContainText('PMX2');
  await expectNoViolations(page, { within: '#lab-10', state: 'the lab with its web interface' });
  await lab.getByRole('button', { name: 'Reconnect the networks' }).click();
  await goToNextStep(page);
  await expect(lab).toContainText('Lab complete');
  await control(lab, 'tab:PMX2').click();
  await expect(resource).toContainText('PMX1');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 320, height: 640 }, hasTouch: true, isMobile: true });

  test('guests are moved without a terminal', async ({ page }) => {
    const lab = await openWeb(page, 'l1-2');
    const moveTo = async (guest: RegExp, node: string) => {
      await lab.getByRole('button', { name: 'Resource tree' }).tap();
      await lab.getByRole('treeitem', { name: guest }).tap();
      await lab.getByRole('button', { name: 'Migrate', exact: true }).tap();
      await page.getByRole('dialog').getByLabel('Target node').selectOption(node);
      await page.getByRole('dialog').getByRole('button', { name: 'Migrate' }).tap();
    };
    await moveTo(/^100/, 'PMX2');
    await goToNextStep(page);
    await expectNoSidewaysScroll(page);
    await lab.getByRole('button', { name: 'Enlarge guide' }).tap();
    await lab.getByRole('button', { name: 'Skip', exact: true }).tap();
    await lab.getByRole('button', { name: 'Enlarge guide' }).tap();
    await moveTo(/^101/, 'PMX2');
    await expect(lab.locator('.guide-goals')).toContainText('Reached: CT 101', PATIENT);
    await expectNoViolations(page, { within: '#l1-2', state: 'the lab on a phone' });
  });

  test('the guide keeps its height until a slow press has ended', async ({ page }) => {
    const lab = await openWeb(page, 'l1-2');
    const guide = lab.locator('[data-pane=guide]');
    const height = () => guide.evaluate(({ clientHeight }) => clientHeight);
    const tasks = lab.locator('.pve-panes').getByRole('button', { name: 'Tasks' });
    await guide.locator('h2').focus();
    const before = await height();
    await tasks.click({ delay: 1000 });
    await expect(tasks).toHaveAttribute('aria-pressed', 'true');
    await expect.poll(height).toBeLessThan(before);
  });

  test('a long question gives way to the work area, and no tap is lost', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.addInitScript(() => localStorage.setItem('quorate-input-mode', 'click'));
    await page.goto('/labs/l1-4/');
    const lab = page.locator('#l1-4');
    const answer = lab.locator('#lab-question .answer-card').last();
    const workHeight = () => lab.locator('.wb-panes').evaluate(({ clientHeight }) => clientHeight);
    await expect(page.locator('astro-island:not([ssr]) .lab-predict')).toBeVisible(PATIENT);
    await lab.getByRole('button', { name: 'Überspringen' }).tap();
    await expect(answer).toBeInViewport({ ratio: 0.99 });
    const before = await workHeight();
    const details = lab.getByRole('button', { name: 'Details', exact: true });
    await details.tap();
    await expect(details).toHaveAttribute('aria-pressed', 'true');
    await expect.poll(workHeight).toBeGreaterThan(before);
    await answer.tap();
    await expect(answer.getByRole('radio')).toBeChecked();
  });
});
