/** Making an exercise in the browser. */

import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from '../support/accessibility.ts';
import { LONG_TIMEOUT } from '../support/admin.ts';
import { goToNextStep } from '../support/guide.ts';
import { DRILL, guideOf, recordDrill, typeCommand } from '../support/maker.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { test } from '../support/test.ts';
import { waitForWidget } from '../support/widgets.ts';
import { chooseInMenu, expectPictureReady } from '../support/workbench.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('a recorded drill is saved, imported again and solved', async ({ page }) => {
  test.slow();
  const complaints = collectPageErrors(page);
  const link = await recordDrill(page);
  await expectNoViolations(page, { state: 'shared' });
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save file' }).press('Enter');
  const saved = readFileSync(await (await download).path(), 'utf8');

  const files = {
    'same.yaml': saved,
    'easy.yaml': saved.replace(DRILL.fault, 'uptime'),
    'newer.yaml': saved.replace('version: 1', 'version: 2'),
    'other.yaml': saved.replace(DRILL.task, 'Another task.'),
  };
  const list = page.getByRole('region', { name: 'Your exercises' });
  await list.locator('[type=file]').setInputFiles(
    Object.entries(files).map(([name, text]) => ({
      name,
      mimeType: 'text/yaml',
      buffer: Buffer.from(text),
    })),
  );
  await expect(list.getByRole('listitem')).toHaveCount(2, LONG_TIMEOUT);
  for (const message of ['already in the list', 'without doing anything', 'newer version', 'under a new ID'])
    await expect(list).toContainText(message);
  await expectNoViolations(page, { within: '.maker-list', state: 'imported' });

  const edit = list.getByRole('button', { name: 'Edit texts' }).last();
  const dialog = page.getByRole('dialog');
  await edit.click();
  await dialog.getByLabel('Title', { exact: true }).fill('Edited');
  await page.keyboard.press('Escape');
  await expect(list).toContainText('not saved yet');
  await edit.click();
  await dialog.getByRole('button', { name: 'Check and save' }).click();
  await expect(list.getByText('Edited', { exact: true })).toBeVisible(LONG_TIMEOUT);
  await expect(list).not.toContainText('not saved yet');

  await guideOf(page).getByRole('button', { name: 'Change this exercise' }).click();
  await chooseInMenu(page, 'Reset');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await expect(guideOf(page).getByLabel('Title', { exact: true })).toHaveValue('Edited');
  await chooseInMenu(page, 'Reset');
  await dialog.getByRole('button', { name: 'Delete and reset' }).click();
  await expect(guideOf(page).getByRole('button', { name: 'Mark the start' })).toBeVisible();

  await page.goto(link);
  await expect(page.locator('.guide-task > p')).toContainText(DRILL.task, LONG_TIMEOUT);
  await typeCommand(page, DRILL.solution);
  await goToNextStep(page);
  await expect(page.locator('.played-harms')).toBeVisible(LONG_TIMEOUT);
  expect(complaints).toEqual([]);
});

test('a run from the sandbox becomes a draft that survives a reload and a language switch', async ({
  page,
}) => {
  test.slow();
  const guide = guideOf(page);
  const press = async (name: string) => {
    const button = guide.getByRole('button', { name, exact: true });
    await expect(button).toBeEnabled(LONG_TIMEOUT);
    await button.press('Enter');
  };
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto('/en/sandbox/');
  await waitForWidget(page, 'sandbox');
  await expectPictureReady(page);
  await typeCommand(page, DRILL.fault);
  await typeCommand(page, DRILL.solution);
  await chooseInMenu(page, 'Make an exercise from this');

  await guide
    .getByLabel('The exercise starts')
    .selectOption({ label: `before action 2: PMX1# ${DRILL.solution}` }, LONG_TIMEOUT);
  await expectNoViolations(page, { within: '.maker-guide', state: 'start' });
  await press('Mark the start');
  await expect(guide.getByRole('heading')).toBeFocused();
  await press('Choose the goals');
  await expect(guide.getByRole('checkbox', { name: DRILL.goal })).toBeChecked(LONG_TIMEOUT);
  await expectNoViolations(page, { within: '.maker-guide', state: 'goals' });
  await press('Write the task');
  await guide.getByLabel('Title', { exact: true }).fill('<b>{x}</b>: "a"');
  await guide.getByLabel('Goal 1 in your own words').fill('<i>Web</i> answers');
  await expectNoViolations(page, { within: '.maker-guide', state: 'texts' });

  await page.reload();
  await expect(guide.getByLabel('Title', { exact: true })).toHaveValue('<b>{x}</b>: "a"');
  await expect(guide.getByLabel('Goal 1 in your own words')).toHaveValue('<i>Web</i> answers', LONG_TIMEOUT);
  await page.getByRole('link', { name: 'Deutsch' }).first().click();
  await guide.getByLabel('Aufgabe', { exact: true }).fill('Reparieren Sie es.');
  await press('Übung prüfen');
  await expect(page.locator('.maker-name')).toHaveText('<b>{x}</b>: "a"', LONG_TIMEOUT);
  await page.setViewportSize({ width: 320, height: 700 });
  await expectNoSidewaysScroll(page);

  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(await guide.getByLabel('Link für Teilnehmer').inputValue(LONG_TIMEOUT));
  await expect(page.locator('.guide-goals')).toContainText('<i>Web</i> answers', LONG_TIMEOUT);
});
