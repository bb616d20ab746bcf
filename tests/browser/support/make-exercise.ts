/** Helpers that operate the English exercise maker as a trainer does. */
import { expect, type Page } from '@playwright/test';
import { button } from './buttons.ts';
import { expectPictureReady } from './workbench.ts';

/** The sample drill. A learner solves it by typing `solution` on `host`. */
export const DRILL = {
  title: 'No web interface',
  task: 'The web interface of PMX1 does not answer.',
  host: 'PMX1',
  fault: 'systemctl stop pveproxy',
  solution: 'systemctl start pveproxy',
  goal: 'pveproxy is running on PMX1',
} as const;

export const taskPaneOf = (page: Page) => page.locator('.maker-guide');

/** Types a command into the plain terminal and waits until it has finished. */
export async function typeCommand(page: Page, line: string): Promise<void> {
  const field = page.locator('.term-entry input:visible');
  await field.fill(line);
  await field.press('Enter');
  await expect(page.locator('.term-panel:visible')).toContainText(line);
  await expect(page.locator('.term-prompt [aria-hidden]:visible')).toHaveText(/# *$/);
}

export async function openMakeExercise(page: Page): Promise<void> {
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto('/en/trainer/exercise/');
  await expect(taskPaneOf(page).getByRole('button', { name: 'Mark the start' })).toBeEnabled();
  await expectPictureReady(page);
}

/** Records `DRILL` and stays on the last stage, which has the link "Add to an assignment". Returns the learners' link. */
export async function recordDrill(page: Page): Promise<string> {
  const taskPane = taskPaneOf(page);
  await openMakeExercise(page);
  await typeCommand(page, DRILL.fault);
  await button(taskPane, 'Mark the start').click();
  await typeCommand(page, DRILL.solution);
  await button(taskPane, 'Choose the goals').click();
  await expect(taskPane.getByRole('checkbox', { name: DRILL.goal })).toBeChecked();
  await button(taskPane, 'Write the task').click();
  await taskPane.getByLabel('Title', { exact: true }).fill(DRILL.title);
  await taskPane.getByLabel('Task', { exact: true }).fill(DRILL.task);
  await taskPane.getByText('Drill', { exact: true }).click();
  await button(taskPane, 'Check the exercise').click();
  return taskPane.getByLabel('Link for learners').inputValue();
}
