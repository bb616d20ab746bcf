/** A trainer grades hand-ins. */
import { expect, type Page } from '@playwright/test';
import { type Assignment, assignmentId, writeAssignment } from '#course/assignment/assignment.ts';
import { type TaskWork, writeHandIn } from '#course/assignment/hand-in.ts';
import { handInOf } from '../../unit/course/assignment/class-results.ts';
import { SHARED_DRILL } from '../../unit/course/exercise/shared-files.ts';
import { expectNoSidewaysScroll, expectNoViolations } from '../support/accessibility.ts';
import { press } from '../support/buttons.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import {
  dropFiles,
  exportCsv,
  fileMessages,
  readTable,
  resultButton,
  waitForGrading,
} from '../support/results.ts';
import { test } from '../support/test.ts';
import { agreeToDiscard, expectPictureReady } from '../support/workbench.ts';

const MARKUP = '<img src="https://example.org/a.png">';

const ASSIGNMENT: Assignment = {
  title: `Day 1 ${MARKUP}`,
  note: '',
  createdAt: 1,
  tasks: [
    { id: 't1', kind: 'lesson', title: 'Quorum', lesson: 'L1.1' },
    { id: 't2', kind: 'exercise', title: MARKUP, file: SHARED_DRILL },
  ],
};

const POWER_ON = { kind: 'hardware.fault', fault: { kind: 'power-on', host: 'PMX2' } };
const TYPED = [
  { kind: 'shell.open', session: 'PMX1', host: 'PMX1' },
  { kind: 'shell.line', session: 'PMX1', text: 'pvecm status' },
];
const journalOf = (...inputs) => ({ entries: inputs.map((input) => ({ atMs: 0, input })), endMs: 180_000 });
const SOLVED: TaskWork = { journal: journalOf(...TYPED, POWER_ON), help: { hints: 1 } };
const UNSOLVED: TaskWork = { journal: journalOf(...TYPED) };

const handIn = (file: string, name: string, work: Record<string, TaskWork>, assignment = ASSIGNMENT) => ({
  name: `${file}.json`,
  text: writeHandIn(handInOf(name, { work }, assignment)),
});

const stored = (page: Page) => page.evaluate(() => ({ ...localStorage }));

test('hand-ins are graded, opened and exported, and nothing is stored', async ({ page }) => {
  const complaints = collectPageErrors(page);
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto('/en/trainer/results/');
  const solved = handIn('solved', 'Jürgen', { t1: { isRead: true }, t2: SOLVED });
  await dropFiles(page, [solved]);
  const before = await stored(page);
  await expect(fileMessages(page)).toHaveText([/solved.json: .*waiting for the assignment/]);
  await dropFiles(page, [
    { name: 'cut.json', text: solved.text.slice(0, -30) },
    { name: 'copy.json', text: solved.text },
    handIn('other', 'Ben', {}, { ...ASSIGNMENT, title: 'Day 2' }),
    handIn('unsolved', `=${MARKUP}`, { t2: UNSOLVED }),
    handIn('again', 'jürgen', {}),
    { name: 'assignment.json', text: writeAssignment(ASSIGNMENT) },
  ]);
  await expect(fileMessages(page)).toHaveText([
    /cut.json: .*damaged/,
    /copy.json: .*duplicate of “solved.json”/,
    /other.json: .*another assignment, “Day 2”/,
  ]);
  await waitForGrading(page, 3);
  await expect(page.locator('.results-table').getByText('Same name')).toHaveCount(2);
  await expectNoViolations(page, { state: 'table' });
  await press(page, /^Remove the hand-in of jürgen/);
  await press(page.getByRole('dialog'), 'Remove');
  await waitForGrading(page, 2);
  expect(await readTable(page)).toMatchObject([
    { name: `=${MARKUP}`, passed: '0 of 1', statuses: ['Not begun', 'Not passed'] },
    {
      name: 'Jürgen',
      passed: '1 of 1',
      cells: ['Reported as read', expect.stringMatching(/^Passed.*1× hint/)],
    },
  ]);
  await expect(page.locator('.results-missed li')).toContainText(['Missed by 1 of 2']);
  expect(await exportCsv(page)).toMatch(/^\ufeff"Name",.*\r\n"'=<img.*\r\n"Jürgen",/);

  const result = resultButton(page, 'Jürgen', 1);
  await result.press('Enter');
  const open = page.getByRole('button', { name: 'Open in the workbench' });
  await expect(open).toBeVisible();
  await expectNoViolations(page, { state: 'details' });
  await open.press('Enter');
  const bench = page.locator('.wb-dialog');
  await expect(bench.locator('.term-panel')).toContainText('Activity blocked');
  await expectPictureReady(bench);
  await bench.locator('.term-entry input').fill('echo trainer-$((6*7))');
  await page.keyboard.press('Enter');
  await expect(bench.locator('.term-panel')).toContainText('trainer-42');
  await expectNoViolations(page, { state: 'workbench', bothThemes: false });
  await bench
    .getByRole('button', { name: /^Close/ })
    .first()
    .press('Enter');
  await agreeToDiscard(page);
  await expect(open).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(result).toBeFocused();

  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
  // Work is also saved when a page is left.
  await page.reload();
  expect(await stored(page)).toEqual(before);
  expect(complaints).toEqual([]);
});

test('a saved assignment is found, and cancelled grading can be resumed', async ({ page, network }) => {
  await page.addInitScript(
    ([id, file]) => {
      localStorage.setItem('quorate.presenter.assignments', JSON.stringify([id]));
      localStorage.setItem(`quorate.presenter.assignments ${id}`, file);
    },
    [assignmentId(ASSIGNMENT), writeAssignment(ASSIGNMENT)],
  );
  const release = await network.hold(/\/worker[^/]*\.js$/);
  await page.goto('/trainer/results/');
  await dropFiles(page, [handIn('a', 'Ada', { t2: SOLVED })]);
  await press(page, 'Bewertung abbrechen');
  await expect(page.locator('.results-report [role=status]')).toContainText('abgebrochen');
  expect(await readTable(page)).toMatchObject([{ statuses: ['Nicht bewertet', 'Nicht bewertet'] }]);
  release();
  await expect(page.getByRole('button', { name: 'Bewertung fortsetzen' })).toBeFocused();
  await page.keyboard.press('Enter');
  await waitForGrading(page, 1);
  expect(await readTable(page)).toMatchObject([{ statuses: ['Nicht begonnen', 'Bestanden'] }]);
  expect(await exportCsv(page)).toContain('"Name";"Abgegeben";');
});
