/** A presenter fits the demos to the talk: steps, layouts, a highlighted line, the printed script and the address. */
import { expect, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from '../support/accessibility.ts';
import { expectStep, finishStep } from '../support/demo.ts';
import { printedIds } from '../support/print-view.ts';
import { test } from '../support/test.ts';
import { chooseInMenu, expectPictureReady } from '../support/workbench.ts';

test.use({ viewport: { width: 1366, height: 768 } });

const OWN_DECK = '/en/presenter/modules/?deck=own';
const button = (page: Page, name: string) => page.getByRole('button', { name });
const pane = (page: Page, name: string) => page.locator(`.slide[data-place="current"] [data-pane="${name}"]`);

test('a custom deck shows and prints the chosen steps of the live demo', async ({ page }) => {
  test.slow();
  await page.goto('/en/presenter/builder/');
  await page.locator('.builder-library li').first().waitFor();
  await button(page, 'Start from the short talk').click();
  await page.locator('.builder-slides > li', { hasText: '12:15' }).locator('.builder-open').click();
  const steps = page.getByRole('group', { name: 'Steps of the demo' });
  await expect(steps.getByRole('checkbox', { checked: true })).toHaveCount(11);
  await steps.getByRole('checkbox').last().uncheck();
  await expect(page.locator('.builder-slides > [data-selected]')).toContainText('11:08');
  await steps.getByRole('combobox').first().selectOption('Large terminal');
  await expectNoViolations(page);
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
  await page.setViewportSize({ width: 1366, height: 768 });

  await page.goto(`${OWN_DECK}&view=audience#slide-12`);
  await expectStep(page, 'arm', 'ready');
  await expect(page.locator('.demo-progress')).toContainText(/1\D+10/);
  await expect(pane(page, 'cluster')).toBeHidden();
  await finishStep(page, 'PageDown');
  await expectStep(page, 'arm', 'done');
  await expect(page.locator('.xterm-rows')).toHaveCSS('font-size', '25px');
  await finishStep(page, 'PageDown');
  await expectStep(page, 'plug', 'done');
  await expect(page.locator('.xterm-rows')).not.toHaveCSS('font-size', '25px');
  await expect(pane(page, 'cluster')).toBeVisible();

  await page.goto(`${OWN_DECK}&view=print`);
  expect((await printedIds(page)).filter((id) => id.includes('still'))).toHaveLength(6);
  await expect(page.locator('.still-terminal').first()).toContainText('# ha-manager add');
  await expect(page.locator('.still-step')).toHaveCount(10);
  await expect(page.locator('.still-step').first()).toBeHidden();
  await page.getByLabel('With notes').check();
  await expect(page.locator('.still-step').first()).toBeVisible();
});

test('a recorded step scrolls to its highlighted line and states its result', async ({ page }) => {
  test.slow();
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto('/en/sandbox/');
  await expectPictureReady(page);
  const terminal = page.locator('[data-pane="terminal"]');
  await terminal.getByRole('textbox').fill('pvecm status');
  await page.keyboard.press('Enter');
  await expect(terminal).toContainText('Total votes');
  await chooseInMenu(page, 'Add to my deck as a demo');
  await page.getByLabel('Highlighted line').selectOption('Transport: knet', { timeout: 60_000 });
  await page.getByRole('textbox', { name: 'Result' }).fill('Corosync uses knet.');

  await page.goto(`${OWN_DECK}&view=audience`);
  await expectStep(page, 'step-0', 'ready');
  await finishStep(page, 'PageDown');
  await expect(page.locator('.demo-result')).toHaveText('Corosync uses knet.');
  await expect(pane(page, 'terminal').getByText(/Transport:\s+knet/)).toBeInViewport();
  await page.mouse.move(0, 0);
  await expect(button(page, 'Cut power: PMX1')).toHaveCSS('opacity', '0');

  await page.goto(`${OWN_DECK}&view=print`);
  await printedIds(page);
  await expect(page.locator('.still')).toContainText(/Corosync uses knet.*PMX1.*pvecm status/);
  await expect(page.locator('.still [data-kind="highlight"]')).toHaveText(/Transport:\s+knet/);
});

test('the pre-flight check warns of an address that the audience cannot open', async ({ page }) => {
  await page.goto('/en/presenter/');
  const check = page.locator('.prep-check', { hasText: 'QR codes' });
  await expect(check).toContainText('The audience cannot open');
  await page.getByLabel('Public address').fill('192.168.1.9:4321');
  await expect(check).toContainText('only inside your network');
  await page.getByLabel('Public address').fill('example.org/course');
  await expect(check).toHaveAttribute('data-mark', 'yes');
});
