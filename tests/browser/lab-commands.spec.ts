import { expect } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { press } from './support/buttons.ts';
import { goToNextStep } from './support/task-pane.ts';
import { test } from './support/test.ts';

test('on a phone, a slip is corrected and a command inserted', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.addInitScript(() => {
    localStorage.setItem('quorate-input-mode', 'type');
    localStorage.setItem('quorate-terminal', 'plain');
  });
  await page.goto('/en/first-hour/');
  const taskPane = page.locator('[data-pane=guide]');
  const prompt = (host: string) => page.getByLabel(`Command line on ${host}`);
  const create = 'pvecm create demo --link0 10.10.10.11';

  await expect(page.locator('astro-island:not([ssr]) [data-workbench]')).toBeVisible();
  await prompt('PMX1').fill(create.replace('create', 'craete'));
  await page.keyboard.press('Enter');
  const warning = taskPane.locator('.guide-warning');
  await expect(warning).toContainText('You typed craete. Did you mean create?');
  await expect(taskPane.getByRole('button', { name: /time/i })).toHaveCount(0);
  await expectNoViolations(page, { within: '[data-pane=guide]', state: 'suggestion' });

  await prompt('PMX1').fill('ls -');
  await warning.getByRole('button').click();
  await expect(prompt('PMX1')).toBeFocused();
  await expect(prompt('PMX1')).toHaveValue(create);
  await expect(page.locator('[data-pane=terminal]')).toContainText('has replaced your line “ls -”');
  await page.keyboard.press('Enter');
  await goToNextStep(page);

  await page.locator('[data-control="tab:PMX1"]').click();
  await press(taskPane, /^PMX2 pvecm add/);
  await expect(prompt('PMX2')).toBeFocused();
  await expect(prompt('PMX2')).toBeInViewport();
  await expect(prompt('PMX2')).toHaveValue('pvecm add 192.0.2.11 --link0 10.10.10.12');
});
