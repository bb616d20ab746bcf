/** Opens a shared exercise from a file and from a link. */
import { expect } from '@playwright/test';
import { packFile } from '#course/files/packed.ts';
import { SHARED_DRILL, SHARED_PAPER_LAB } from '../../unit/course/exercise/shared-files.ts';
import { expectNoViolations } from '../support/accessibility.ts';
import { press } from '../support/buttons.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { goToNextStep } from '../support/task-pane.ts';
import { test } from '../support/test.ts';
import { changeLanguage } from '../support/workbench.ts';

test('a shared drill is opened, solved by keyboard and saved', async ({ page }) => {
  const complaints = collectPageErrors(page);
  const choose = (text: string) =>
    page
      .locator('[type=file]')
      .setInputFiles({ name: 'a.yaml', mimeType: 'text/yaml', buffer: Buffer.from(text) });
  await page.goto('/exercise/');
  await expect(page.getByRole('button', { name: 'Übungsdatei öffnen' })).toBeEnabled();
  await choose(SHARED_DRILL.replace('version: 1', 'version: 2'));
  await expect(page.locator('.played-problem')).toContainText('neueren Version');
  await expectNoViolations(page, { state: 'refused', bothThemes: false });

  await choose(SHARED_DRILL);
  const task = page.locator('.guide-task > p');
  await expect(task).toContainText('<img src=');
  await expect(task).toHaveAttribute('lang', 'en');
  await expect(page.locator('.played-note')).toContainText('nicht Teil des Kurses');
  await expect(page.locator('[data-picture]')).toHaveCount(0);
  await expect(page.getByRole('button', { name: /erledigen|PMX2 einschalten/ })).toHaveCount(0);
  await expectNoViolations(page, { state: 'drill', bothThemes: false });
  await page.locator('.room li', { hasText: 'PMX2' }).getByRole('button').first().press('Enter');
  await press(page, 'Einschalten');
  await goToNextStep(page);
  await expect(page.locator('.played-harms')).toContainText('Bestanden');
  await expect(page.locator('.guide h2')).not.toHaveAttribute('lang');

  await changeLanguage(page, 'English');
  await expect(page.getByRole('link', { name: 'Open another exercise' })).toBeVisible();

  await page.goto(`/en/exercise/#?exercise=file:${packFile(SHARED_PAPER_LAB)}`);
  await page.locator('.lab-paper').getByRole('textbox').fill('3');
  await page.keyboard.press('Enter');
  await goToNextStep(page);
  await expect(page.getByRole('link', { name: 'Open another exercise' })).toBeVisible();
  await expectNoViolations(page, { state: 'paper', bothThemes: false });
  expect(complaints).toEqual([]);
});
