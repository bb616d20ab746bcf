/** Making an exercise in the browser. */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from '../support/accessibility.ts';
import { press } from '../support/buttons.ts';
import { DRILL, taskPaneOf, typeCommand } from '../support/make-exercise.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { test } from '../support/test.ts';
import { waitForWidget } from '../support/widgets.ts';
import { chooseInMenu, expectPictureReady } from '../support/workbench.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('a run from the sandbox becomes a draft that survives a language switch, and then an exercise', async ({
  page,
}) => {
  const complaints = collectPageErrors(page);
  const taskPane = taskPaneOf(page);
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto('/en/sandbox/');
  await waitForWidget(page, 'sandbox');
  await expectPictureReady(page);
  await typeCommand(page, DRILL.fault);
  await typeCommand(page, DRILL.solution);
  await chooseInMenu(page, 'Make an exercise from this');

  await taskPane
    .getByLabel('The exercise starts')
    .selectOption({ label: `before action 2: PMX1# ${DRILL.solution}` });
  await expectNoViolations(page, { within: '.maker-guide', state: 'start', bothThemes: false });
  await press(taskPane, 'Mark the start');
  await expect(taskPane.getByRole('heading')).toBeFocused();
  await press(taskPane, 'Choose the goals');
  await expect(taskPane.getByRole('checkbox', { name: DRILL.goal })).toBeChecked();
  await expectNoViolations(page, { within: '.maker-guide', state: 'goals', bothThemes: false });
  await press(taskPane, 'Write the task');
  await taskPane.getByLabel('Title', { exact: true }).fill('<b>{x}</b>: "a"');
  await taskPane.getByLabel('Goal 1 in your own words').fill('<i>Web</i> answers');
  await expectNoViolations(page, { within: '.maker-guide', state: 'texts' });

  await page.getByRole('link', { name: 'Deutsch' }).first().click();
  await expect(taskPane.getByLabel('Ziel 1 in eigenen Worten')).toHaveValue('<i>Web</i> answers');
  await taskPane.getByLabel('Aufgabe', { exact: true }).fill('Reparieren Sie es.');
  await press(taskPane, 'Übung prüfen');
  await expect(page.locator('.maker-name')).toHaveText('<b>{x}</b>: "a"');
  await expectNoViolations(page, { state: 'shared' });
  const download = page.waitForEvent('download');
  await press(taskPane, 'Datei speichern');
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('<i>Web</i> answers');
  await page.setViewportSize({ width: 320, height: 700 });
  await expectNoSidewaysScroll(page);

  await page.setViewportSize({ width: 1366, height: 768 });
  const link = await taskPane.getByLabel('Link für Teilnehmer').inputValue();
  await press(taskPane, 'Diese Übung ändern');
  await chooseInMenu(page, 'Zurücksetzen');
  await page.getByRole('dialog').getByRole('button', { name: 'Abbrechen' }).click();
  await expect(taskPane.getByLabel('Titel', { exact: true })).toHaveValue('<b>{x}</b>: "a"');
  await chooseInMenu(page, 'Zurücksetzen');
  await page.getByRole('dialog').getByRole('button', { name: 'Löschen und zurücksetzen' }).click();
  await expect(taskPane.getByRole('button', { name: 'Start markieren' })).toBeVisible();

  await page.goto(link);
  await expect(page.locator('.guide-goals')).toContainText('<i>Web</i> answers');
  expect(complaints).toEqual([]);
});
