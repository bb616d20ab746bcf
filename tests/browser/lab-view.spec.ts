/** Labs in the web interface on a phone, where the guide and the work area share little room. */
import { expect, type Locator, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { button } from './support/buttons.ts';
import { goToNextStep } from './support/task-pane.ts';
import { test } from './support/test.ts';
import { speedUp } from './support/workbench.ts';

/** The lab with its web interface in front, and time running fast. */
async function openWeb(page: Page, id: string): Promise<Locator> {
  await page.goto(`/en/labs/${id}/`);
  const lab = page.locator(`#${id}`);
  await expect(lab.locator('.guide-steps > button')).toBeVisible();
  await lab.getByRole('button', { name: 'pmx1:8006' }).click();
  await expect(lab.getByRole('treeitem').first()).toBeVisible();
  await speedUp(lab);
  return lab;
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 320, height: 640 }, hasTouch: true, isMobile: true });

  test('guests are moved without a terminal', async ({ page }) => {
    const lab = await openWeb(page, 'l1-2');
    const moveTo = async (guest: RegExp, node: string) => {
      await lab.getByRole('button', { name: 'Resource tree' }).tap();
      await lab.getByRole('treeitem', { name: guest }).tap();
      await button(lab, 'Migrate').tap();
      await page.getByRole('dialog').getByLabel('Target node').selectOption(node);
      await page.getByRole('dialog').getByRole('button', { name: 'Migrate' }).tap();
    };
    await moveTo(/^100/, 'PMX2');
    await goToNextStep(page);
    await expectNoSidewaysScroll(page);
    await lab.getByRole('button', { name: 'Enlarge guide' }).tap();
    await button(lab, 'Skip').tap();
    await lab.getByRole('button', { name: 'Enlarge guide' }).tap();
    await moveTo(/^101/, 'PMX2');
    await expect(lab.locator('.guide-goals')).toContainText('Reached: CT 101');
    await expectNoViolations(page, { within: '#l1-2', state: 'the lab on a phone', bothThemes: false });
  });

  test('the guide keeps its height until a slow press has ended', async ({ page }) => {
    const lab = await openWeb(page, 'l1-2');
    const taskPane = lab.locator('[data-pane=guide]');
    const height = () => taskPane.evaluate(({ clientHeight }) => clientHeight);
    const tasks = lab.locator('.pve-panes').getByRole('button', { name: 'Tasks' });
    await taskPane.locator('h2').focus();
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
    await expect(page.locator('astro-island:not([ssr]) .lab-predict')).toBeVisible();
    await lab.getByRole('button', { name: 'Überspringen' }).tap();
    await expect(answer).toBeInViewport({ ratio: 0.99 });
    const before = await workHeight();
    const details = button(lab, 'Details');
    await details.tap();
    await expect(details).toHaveAttribute('aria-pressed', 'true');
    await expect.poll(workHeight).toBeGreaterThan(before);
    await answer.tap();
    await expect(answer.getByRole('radio')).toBeChecked();
  });
});
