import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { loadExercise } from '#site/exercises/index.ts';
import { expectAccessibleAndFitsPhone } from './support/accessibility.ts';
import { press } from './support/buttons.ts';
import { nearlyPassedExam } from './support/exam.ts';
import { LabDriver } from './support/lab-driver.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';

const joinCluster = await loadExercise('LAB-01', 'de');

async function chooseFile(page: Page, buffer: Buffer): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await expect(page.getByRole('button', { name: 'Import' })).toBeEnabled();
  await press(page, 'Import');
  await (await chooser).setFiles({ name: 'progress.json', mimeType: 'application/json', buffer });
}

async function expectRefusal(page: Page, buffer: Buffer, said: string): Promise<void> {
  await chooseFile(page, buffer);
  await expect(page.locator('.backup [role=status]')).toContainText(said);
}

async function importFile(page: Page, buffer: Buffer): Promise<void> {
  await chooseFile(page, buffer);
  await expect(page.getByRole('dialog')).toBeVisible();
  await press(page, 'Merge with my progress');
  await expect(page.locator('.backup [role=status]')).toContainText('has been imported');
}

/** `startedMs` is a time just before the exam began. Its 75 minutes may have run ever since. */
async function expectKept(page: Page, startedMs: number): Promise<void> {
  await page.goto('/en/exam/final/');
  await expect(page.getByText('1 of 40 answered')).toBeVisible();
  await expect(page.locator('.exam-navigator [aria-current]')).toHaveAccessibleName(/: answered, flagged/);
  const [minutes, seconds] = (await page.getByRole('timer').innerText()).split(':').map(Number);
  const usedS = 75 * 60 - (60 * minutes + seconds);
  expect(usedS).toBeGreaterThanOrEqual(0);
  expect(usedS).toBeLessThanOrEqual(Math.ceil((Date.now() - startedMs) / 1000));
  await page.goto('/en/progress/');
  await expect(page.locator('[data-total=labs] strong')).toHaveText('1');
  await expect(page.locator('a[data-next-step]')).toContainText('Continue: Final exam');
}

test('a lab and an exam survive a closed tab, and export, delete and import', async ({
  page: first,
  context,
}) => {
  let page = first;
  const hands = new LabDriver(page, joinCluster);
  await hands.open();
  for (const step of joinCluster.steps) await hands.solve(step);
  const solved = await hands.link();
  await page.goto('/exam/final/');
  await expect(page.getByRole('button', { name: 'Prüfung starten' })).toBeEnabled();
  await expect(page.locator('.exam-coverage')).toContainText(/Sie haben 1 von \d+ Lektionen/);
  const startedMs = Date.now();
  await press(page, 'Prüfung starten');
  await expect(page.locator('.question legend')).toBeFocused();
  while ((await page.locator('.question [type=radio]').count()) === 0) await press(page, 'Weiter');
  await page.keyboard.press('1');
  await page.getByRole('checkbox', { name: 'Für später markieren' }).press('Space');
  await press(page, /^Zeit verlängern/);
  await expectAccessibleAndFitsPhone(page, 'main');
  await page.close({ runBeforeUnload: true });

  page = await context.newPage();
  await expectKept(page, startedMs);
  await expectAccessibleAndFitsPhone(page, 'main');
  const download = page.waitForEvent('download');
  await press(page, 'Export');
  const file = readFileSync(await (await download).path());
  await press(page, 'Delete all');
  await press(page, 'Delete permanently');
  await expectRefusal(page, file.subarray(0, -20), 'incomplete or damaged');
  await expectRefusal(page, Buffer.from('{"name":"other"}'), 'not an export');
  await expectRefusal(page, Buffer.from('{"format":"quorate-hand-in","version":1}'), 'is a hand-in');
  await expect(page.locator('a[data-next-step]')).toContainText('Start the tour');

  await page.goto(solved);
  await expect(page.getByText('Dieser Durchgang zählt nicht')).toBeVisible();
  await page.goto('/en/progress/');
  await expect(page.getByRole('button', { name: 'Import' })).toBeEnabled();
  await expect(page.locator('[data-total=labs]')).toHaveCount(0);

  await importFile(page, file);
  await expectKept(page, startedMs);
});

test('the practical part resumes, is graded on its cluster and ends in a certificate', async ({ page }) => {
  const complaints = collectPageErrors(page);
  const { file, failover, vmid } = nearlyPassedExam();
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto('/en/progress/');
  await importFile(page, Buffer.from(file));
  await expect(page.locator('a[data-next-step]')).toContainText('Continue: Final exam');
  await page.locator('a[data-next-step]').press('Enter');
  await expect(page.locator('.exam-count')).toHaveText('7 of 10 tasks complete');
  await page.locator('.term-entry input').fill(`ssh PMX2 pvesr enable ${vmid}-0`);
  await page.keyboard.press('Enter');
  await expect(page.locator('.exam-count')).toHaveText('8 of 10 tasks complete');
  await expect(page.locator('.guide-result')).toContainText('Complete: The VM replicates');
  await expectAccessibleAndFitsPhone(page, 'main');
  await press(page, 'Next task');
  await expect(page.locator('.guide h2')).toBeFocused();
  await press(page, '8 of 10 tasks complete');
  await press(page, /^1\. Cluster/);
  await press(page, 'Go to submission');
  await page.getByLabel('Downtime in s').fill(String(Math.round(failover.downtimeS)));
  await page.reload();
  await page.getByLabel('Data loss in s').fill(`${Math.round(failover.lostS)} s`);
  await expect(page.locator('.exam-count')).toHaveText('8 of 10 tasks complete');
  await expectAccessibleAndFitsPhone(page, 'main');
  await press(page, 'Submit');
  await press(page, 'Submit now');
  await expect(page.getByRole('heading', { name: 'You have passed the exam' })).toBeFocused();
  await page.getByLabel('Name on the certificate').fill('<b>Test</b>');
  await page.locator('.answer-review summary').first().press('Enter');
  await expect(page.locator('.answer-review .question')).toBeVisible();
  await expectAccessibleAndFitsPhone(page, 'main');
  await page.emulateMedia({ media: 'print' });
  expect(await page.locator('body').innerText()).toBe(await page.locator('.certificate').innerText());
  await expect(page.locator('.certificate')).toContainText(/self-assessment<b>Test<\/b>/);
  await page.emulateMedia({ media: 'screen' });
  await page.goto('/en/exam/summary-and-exam/');
  await page.locator('.own-results').scrollIntoViewIfNeeded();
  await expect(page.locator('[data-source=exam] strong')).toContainText('min');
  expect(complaints).toEqual([]);
});

test('the written part is submitted when its time is up', async ({ page }) => {
  await page.clock.install();
  await page.goto('/en/exam/final/');
  await page.getByRole('button', { name: 'Start the exam' }).click();
  await expect(page.getByRole('timer')).toBeVisible();
  for (let minute = 0; minute < 56; minute++) await page.clock.fastForward(60_000);
  await expect(page.getByText('Time is nearly up')).toBeVisible();
  for (let minute = 0; minute < 5; minute++) await page.clock.fastForward(60_000);
  await expect(page.getByText('0 of 40 correct')).toBeVisible();
});
