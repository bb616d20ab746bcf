/** Tests work that the browser cannot store: the notice, the export, and the prompt before leaving. */
import { expect, type Page } from '@playwright/test';
import { exerciseDraftFile } from '#widgets/activities/make-exercise/draft.ts';
import { stopReadingTime } from './support/clock.ts';
import { nearlyPassedExam } from './support/exam.ts';
import { DRILL, openMakeExercise, typeCommand } from './support/make-exercise.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { asksBeforeLeaving, blockStorage, exportFrom, fillStorage } from './support/storage.ts';
import { enterLine } from './support/terminal.ts';
import { test } from './support/test.ts';

test.use({ sharesContext: false });

const noticeOf = (page: Page) => page.locator('.progress-notice');

test('a practical exam is rescued from a full storage, up to its last command', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto('/favicon.svg');
  await page.evaluate((file) => localStorage.setItem('quorate.record /', file), nearlyPassedExam().file);
  await page.goto('/en/exam/final/');
  await expect(page.locator('.exam-count')).toBeVisible();
  await enterLine(page, 'echo stored');
  expect(await asksBeforeLeaving(page)).toBe(false);
  await fillStorage(page);
  await enterLine(page, 'echo refused');
  expect(await asksBeforeLeaving(page)).toBe(true);
  await enterLine(page, 'echo last-$((6*7))');
  const file = await exportFrom(noticeOf(page));
  expect(file).toContain('echo last-');
});

test('drafts are rescued from a full storage', async ({ page }) => {
  page.on('dialog', (dialog) => page.listenerCount('dialog') === 1 && dialog.accept());
  await openMakeExercise(page);
  await fillStorage(page);
  await typeCommand(page, DRILL.fault);
  expect(await asksBeforeLeaving(page)).toBe(true);
  expect(JSON.stringify(exerciseDraftFile.read(await exportFrom(noticeOf(page))))).toContain(DRILL.fault);

  await page.goto('/en/trainer/assignment/');
  await fillStorage(page);
  const title = page.getByLabel('Title', { exact: true });
  await title.fill('Day 1');
  expect(await asksBeforeLeaving(page)).toBe(true);
  const buffer = Buffer.from(await exportFrom(noticeOf(page)));
  await page.reload();
  await page
    .locator('.file-drop[data-state=ready] input')
    .setInputFiles({ name: 'draft.json', mimeType: 'application/json', buffer });
  await expect(title).toHaveValue('Day 1');
});

test('with blocked storage, pages show a notice and prompt before leaving only if work would be lost', async ({
  page,
}) => {
  await page.addInitScript(blockStorage);
  await stopReadingTime(page);
  const notice = noticeOf(page);
  await page.goto('/en/availability/formula/');
  await notice.getByRole('button', { name: 'Dismiss' }).click();
  expect(await asksBeforeLeaving(page)).toBe(false);
  await page.getByRole('button', { name: 'Mark as read' }).click();
  expect(await asksBeforeLeaving(page)).toBe(true);
  await notice.getByRole('button', { name: 'Dismiss' }).click();
  expect(await exportFrom(notice)).toContain('L2.');
  expect(await asksBeforeLeaving(page)).toBe(false);

  await page.goto('/en/presenter/');
  await page.locator('astro-island:not([ssr]) .prep input').first().fill('Name');
  await expect(notice).toContainText('blocked or full');

  await page.goto('/en/presenter/builder/');
  await page.locator('astro-island:not([ssr]) .builder-add').click();
  expect(await asksBeforeLeaving(page)).toBe(true);
  expect(await exportFrom(notice)).toContain('quorate-deck');

  await page.goto('/en/exam/final/');
  await expect(page.locator('.exam-storage')).toContainText('before you start');
});

test('with blocked storage, "Build a cluster", a lab and a guide open without an error', async ({ page }) => {
  await page.addInitScript(blockStorage);
  const errors = collectPageErrors(page);
  await page.goto('/en/first-hour/');
  await expect(page.getByRole('treeitem', { name: /^Datacenter/ })).toBeVisible();

  await page.goto('/en/labs/lab-01/');
  await enterLine(page, 'echo $((6 * 7))x');
  await expect(page.locator('[data-pane=terminal]')).toContainText('42x');

  await page.goto('/en/how-to/unlock-guest/');
  await expect(page.getByLabel('Guest ID').first()).toBeEditable();
  expect(errors).toEqual([]);
});
